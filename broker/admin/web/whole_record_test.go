package web_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin/web"
)

func TestRecord_IsWholeAndNeverItsNeighbour(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	long := strings.Repeat("x", 5000)
	gone := func(query string) {
		assert.Equal(t, http.StatusGone, s.do("GET", "/?api=record&"+query+billing).Code, query)
	}
	first := s.take(0, long+"0")
	s.reject(first, "")
	s.reject(s.take(0, long+"1"), "")
	s.publish(0, long+"2")
	delivery := fmt.Sprint("delivery=", first.Delivery)
	assert.Equal(t, long+"0", s.ask("GET", "record&"+delivery+billing).Payload)
	assert.Equal(t, long+"2", s.ask("GET", "record&partition=0&offset=2"+billing).Payload)
	gone("partition=0&offset=0")

	s.ask("POST", "redeliver&"+delivery+billing)
	gone(delivery)
	require.Equal(t, long+"0", s.take(0, "a").Payload)
	assert.Equal(t, long+"0", s.ask("GET", "record&partition=0&offset=0"+billing).Payload)

	s.delay("a", time.Hour)
	s.delay("b", time.Hour)
	delayed := s.ask("GET", "delayed"+billing).Records[0]
	from := fmt.Sprintf("from=%d-%d", delayed.Due.UnixMilli(), delayed.Sequence-1)
	assert.Equal(t, "a", s.ask("GET", "record&"+from+billing).Payload)
	s.ask("POST", "cancel&id=a"+billing)
	gone(from)
}
