package web_test

import (
	"fmt"
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/admin/web"
)

func TestFilter_SelectsTheSameForListTallyAndTicket(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	reasons := []string{"HTTP 500", "HTTP 5001 fraud", "Über  Limit:\n\tline 2", "a\r\nb \x1b[0m", `C:\reports`, ""}
	for _, reason := range reasons {
		s.reject(s.take(0, "of "+reason), reason)
	}
	for _, c := range []struct {
		text  string
		exact bool
		want  []string
	}{
		{"", false, reasons},
		{"http  500 ", false, reasons[:2]},
		{"HTTP 500", true, reasons[:1]},
		{"http 500", true, nil},
		{"", true, reasons[5:]},
		{"über limit: LINE 2", false, reasons[2:3]},
		{`a\r b \u001b[0m`, false, reasons[3:4]}, // as the page shows it
		{`a\r\nb \x1b[0m`, false, reasons[3:4]},  // as the command shows it
		{`c:\reports`, false, reasons[4:5]},
		{`\r`, false, reasons[3:5]},
		{`\ud800`, false, nil},
	} {
		query := fmt.Sprint(billing, "&reason=", url.QueryEscape(c.text), "&exact=", c.exact)
		var listed []string
		for _, record := range s.ask("GET", "letters"+query).Records {
			listed = append(listed, record.Reason)
		}
		assert.Equal(t, c.want, listed, c.text)
		assert.Equal(t, len(c.want), s.ask("GET", "reasons"+query).Count, c.text)
		assert.Equal(t, len(c.want), s.ask("POST", "count"+query).Count, c.text)
	}
}

func TestReasons_NamesTheMostFrequent(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	for i := range 30 {
		s.reject(s.take(0, "a"), fmt.Sprintf("reason %02d", i))
	}
	s.reject(s.take(0, "a"), "reason 29")
	tally := s.ask("GET", "reasons"+billing)
	assert.Equal(t, []int{31, 30, 25}, []int{tally.Count, tally.Distinct, len(tally.Reasons)})
	assert.Equal(t, []admin.ReasonCount{{Count: 2, Reason: "reason 29"}, {Count: 1, Reason: "reason 00"}},
		tally.Reasons[:2])
}
