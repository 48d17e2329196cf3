package main

import (
	"fmt"

	"github.com/eventbroker/eventbroker/broker/file"
)

func main() {
	// BLOCK
	if err != nil {
		panic(err)
	}
	defer b.Close()
	fmt.Println(b.Create("orders", 1))
}
