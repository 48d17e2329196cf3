package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"

	"github.com/eventbroker/eventbroker/broker/admin/web"
	"github.com/eventbroker/eventbroker/broker/event"
)

func main() {
	b, _ := event.New(1000, event.Options{})
	mux := http.NewServeMux()
	log.SetOutput(io.Discard) // the token is random
	// BLOCK
	answer := httptest.NewRecorder()
	mux.ServeHTTP(answer, httptest.NewRequest("GET", "http://localhost/broker", nil))
	fmt.Println(answer.Code, answer.Header().Get("Content-Type"))
}
