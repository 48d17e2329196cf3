package web_test

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/admin/web"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const (
	token   = "0123456789abcdef"
	billing = "&topic=orders&group=billing"
)

// A site is a page with its broker. Requests reach the handler without a network.
type site struct {
	t       *testing.T
	b       *event.Broker
	handler http.Handler
}

// newSite has the topic orders, and in its group billing the member worker.
func newSite(t *testing.T, partitions int, o web.Options) site {
	b, err := event.New(1000, event.Options{MaxPayload: 1 << 20})
	require.NoError(t, err)
	_, err = b.Create("orders", partitions)
	require.NoError(t, err)
	_, err = b.Join("orders", "billing", "worker")
	require.NoError(t, err)
	return siteOf(t, b, o)
}

func siteOf(t *testing.T, b *event.Broker, o web.Options) site {
	o.Token = token
	handler, err := web.NewHandler(b, o)
	require.NoError(t, err)
	return site{t, b, handler}
}

// do makes a request with the token. The headers are names and values.
func (s site) do(method, target string, headers ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, "http://127.0.0.1:8080"+target, nil)
	r.Header.Set("Eventbroker-Token", token)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	if host := r.Header.Get("Host"); host != "" {
		r.Host = host
	}
	w := httptest.NewRecorder()
	s.handler.ServeHTTP(w, r)
	return w
}

type answer struct {
	admin.Overview
	Records         []admin.Record
	Next, Ticket    string
	Count, Distinct int
	Reasons         []admin.ReasonCount
	Payload         string
	Cut             bool
	State           event.RecordState
}

func (s site) ask(method, query string) (a answer) {
	w := s.do(method, "/?api="+query)
	require.Equal(s.t, http.StatusOK, w.Code, w.Body.String())
	require.NoError(s.t, json.Unmarshal(w.Body.Bytes(), &a))
	return a
}

// pages follows a list to its end, and returns the payloads and the length of each page.
func (s site) pages(query string) (payloads []string, lengths []int) {
	for from := ""; from != "" || lengths == nil; {
		a := s.ask("GET", query+"&from="+from)
		for _, record := range a.Records {
			payloads = append(payloads, record.Payload)
		}
		lengths = append(lengths, len(a.Records))
		from = a.Next
	}
	return payloads, lengths
}

func (s site) publish(partition int, payload string) {
	_, err := s.b.Publish("orders", partition, payload)
	require.NoError(s.t, err)
}

// take publishes a record, and lets the worker take it.
func (s site) take(partition int, payload string) event.ConsumerRecord {
	s.publish(partition, payload)
	topic, err := s.b.Topic("orders")
	require.NoError(s.t, err)
	consumer, err := topic.Consumer("billing", "worker")
	require.NoError(s.t, err)
	taken, err := consumer.NextAt(nil, 1, time.Now())
	require.NoError(s.t, err)
	return taken.Records[0]
}

func (s site) reject(record event.ConsumerRecord, reason string) {
	_, err := s.b.SettleWith("orders", "billing", "worker", record.Settle(event.Reject), reason, time.Time{})
	require.NoError(s.t, err)
}

func (s site) deadLetters() []string {
	payloads, _ := s.pages("letters" + billing)
	return payloads
}

// delay sends a delayed record with the id as its payload.
func (s site) delay(id string, delay time.Duration) {
	_, err := s.b.Send(s.t.Context(), "orders", id, event.SendOptions{ID: id, Delay: delay})
	require.NoError(s.t, err)
}

func (s site) delayed() []string {
	payloads, _ := s.pages("delayed&topic=orders")
	return payloads
}

func TestNewHandler(t *testing.T) {
	b := newSite(t, 1, web.Options{}).b
	link := func() string {
		handler, err := web.NewHandler(b, web.Options{})
		require.NoError(t, err)
		return handler.Link("http://localhost/x")
	}
	assert.Regexp(t, `^http://localhost/x#token=\w{26}$`, link())
	assert.NotEqual(t, link(), link()) //nolint:testifylint // each call makes a handler

	for _, o := range []web.Options{{Token: "short"}, {Token: token + "&"}, {Hosts: []string{""}},
		{Hosts: []string{"https://ops.test"}}} {
		_, err := web.NewHandler(b, o)
		assert.ErrorIs(t, err, broker.ErrInvalidArgument, o)
	}
	_, err := web.NewHandler(nil, web.Options{})
	assert.ErrorIs(t, err, broker.ErrInvalidArgument)
}

func TestDocument_IsAtAnyPathAndHasNoSecret(t *testing.T) {
	s := newSite(t, 1, web.Options{Title: "secret-title"})
	for _, path := range []string{"/", "/ops/broker", "/ops/broker/"} {
		w := s.do("GET", path, "Eventbroker-Token", "")
		require.Equal(t, http.StatusOK, w.Code)
		assert.NotRegexp(t, token+"|secret-title", w.Body.String())
		assert.Equal(t, "no-referrer", w.Header().Get("Referrer-Policy"))
		policy := w.Header().Get("Content-Security-Policy")
		assert.Regexp(t, "^default-src 'none';.*frame-ancestors 'none'", policy)
		assert.NotContains(t, policy, "unsafe")
		for _, tag := range []string{"script", "style"} {
			sum := sha256.Sum256(
				regexp.MustCompile(`(?s)<` + tag + `[^>]*>(.*?)</` + tag).FindSubmatch(w.Body.Bytes())[1])
			assert.Contains(t, policy, tag+"-src 'sha256-"+base64.StdEncoding.EncodeToString(sum[:])+"';")
		}
		assert.Contains(t, s.do("GET", path+"?api=overview").Body.String(), "secret-title")
	}
}

func TestToken_IsNeededForEveryRequestForData(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	s.reject(s.take(0, "secret"), "")
	s.delay("secret", time.Hour)
	for api, method := range map[string]string{
		"overview":  "GET",
		"pending":   "GET",
		"waiting":   "GET",
		"letters":   "GET",
		"reasons":   "GET",
		"record":    "GET",
		"delayed":   "GET",
		"cancel":    "POST",
		"count":     "POST",
		"redeliver": "POST",
		"discard":   "POST",
		"pause":     "POST",
		"resume":    "POST",
		"retry":     "POST",
		"find":      "GET",
		"search":    "GET",
		"reject":    "POST",
		"forget":    "POST",
		"end-delay": "POST",
	} {
		for _, wrong := range []string{"", token[1:], token + "0", strings.ToUpper(token)} {
			w := s.do(method, "/?id=secret&delivery=1&token="+token+"&api="+api+billing, "Eventbroker-Token", wrong)
			assert.Equal(t, http.StatusUnauthorized, w.Code, api)
			assert.Equal(t, "Eventbroker-Token", w.Header().Get("WWW-Authenticate"))
			assert.NotRegexp(t, "secret|orders|"+token, w.Body.String())
		}
		w := s.do("PUT", "/?api="+api)
		assert.Equal(t, http.StatusMethodNotAllowed, w.Code, api)
		assert.Equal(t, method, w.Header().Get("Allow"))
	}
	assert.Equal(t, "GET, HEAD", s.do("POST", "/").Header().Get("Allow"))
	assert.Len(t, s.deadLetters(), 1)
	assert.Len(t, s.delayed(), 1)
	assert.False(t, s.isPaused())
}

func TestGuard(t *testing.T) {
	s := newSite(t, 1,
		web.Options{Hosts: []string{"ops.test", "one.test:81", "plain.test:80", "tls.test:443", "[2001:db8::7]"}})
	for headers, allowed := range map[string]bool{
		"Host localhost:9":                         true,
		"Host [::1]:9":                             true,
		"Host OPS.test:9":                          true,
		"Host one.test:81":                         true,
		"Host [2001:db8::7]:9":                     true,
		"Host plain.test Origin http://plain.test": true,
		"Host tls.test":                            true,
		"Origin https://tls.test":                  true,
		"Origin http://tls.test":                   false,
		"Host one.test":                            false,
		"Host ops.test Origin https://ops.test:9 Sec-Fetch-Site same-origin": true,
		"Host other.test Sec-Fetch-Site same-origin":                         false,
		"Host one.test:82":                                  false,
		"Host other.test":                                   false,
		"Host 192.0.2.1:8080":                               false,
		"Host localhost.other.test":                         false,
		"Host 127.0.0.1.other.test":                         false,
		"Origin http://127.0.0.1:8080":                      true,
		"Origin https://ops.test":                           true,
		"Origin https://ops.test:9":                         false,
		"Origin http://127.0.0.1:8081":                      false,
		"Origin http://other.test":                          false,
		"Origin null":                                       false,
		"Origin %":                                          false,
		"Sec-Fetch-Site same-origin":                        true,
		"Sec-Fetch-Site same-site":                          false,
		"Sec-Fetch-Site cross-site":                         false,
		"Host other.test Origin http://other.test":          false,
		"Sec-Fetch-Site cross-site Sec-Fetch-Mode navigate": true,
	} {
		want := map[bool]int{true: http.StatusOK, false: http.StatusForbidden}[allowed]
		for _, target := range []string{"/", "/?api=overview"} {
			assert.Equal(t, want, s.do("GET", target, strings.Fields(headers)...).Code, headers)
		}
	}
}

func TestReadOnly(t *testing.T) {
	s := newSite(t, 1, web.Options{ReadOnly: true})
	s.reject(s.take(0, "a"), "")
	s.delay("a", time.Hour)
	for _, api := range []string{
		"count", "redeliver", "discard", "cancel", "resume", "pause", "retry", "reject", "forget", "end-delay",
	} {
		assert.Equal(t, http.StatusForbidden, s.do("POST", "/?id=a&delivery=1&api="+api+billing).Code)
	}
	assert.Len(t, s.delayed(), 1)
	assert.Len(t, s.deadLetters(), 1)
	assert.False(t, s.isPaused())
}

func TestBadRequests(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	s.reject(s.take(0, "a"), "")
	for request, want := range map[string]string{
		"POST /":                                          "405 .*GET",
		"GET /?api=discard&delivery=1" + billing:          "405 .*POST",
		"GET /?api=other":                                 "404 .*unknown",
		"GET /?api=letters&reason=%zz" + billing:          "400 .*malformed",
		"GET /?api=letters&topic=gone&group=g":            "400 .*gone",
		"GET /?api=letters&from=-1" + billing:             "400 .*from must",
		"GET /?api=pending&from=1000" + billing:           "400 .*from must",
		"GET /?api=pending&topic=gone&group=g":            "400 .*gone",
		"GET /?api=waiting&from=64" + billing:             "400 .*partition must",
		"GET /?api=waiting&from=0-x" + billing:            "400 .*offset must",
		"GET /?api=delayed&from=17" + billing:             "400 .*from must",
		"GET /?api=delayed&topic=gone":                    "400 .*gone",
		"GET /?api=cancel&id=a" + billing:                 "405 .*POST",
		"POST /?api=cancel" + billing:                     "400 .*: id",
		"POST /?api=cancel&id=%ff" + billing:              "400 .*: id",
		"POST /?api=pause&topic=orders&group=x":           "400 .*does not exist",
		"POST /?api=retry&offset=1" + billing:             "400 .*needs a partition",
		"POST /?api=retry&partition=0&offset=x" + billing: "400 .*offset must",
		"POST /?api=reject" + billing:                     "400 .*needs a partition",
		"POST /?api=forget" + billing:                     "400 .*: id",
		"POST /?api=end-delay&id=" + billing:              "400 .*: id",
		"POST /?api=end-delay&id=&all=true" + billing:     "400 .*excludes",
		"POST /?api=cancel&id=a&keep_id=1" + billing:      "400 .*keep_id",
		"GET /?api=reasons&topic=gone&group=g":            "400 .*gone",
		"GET /?api=record" + billing:                      "400 .*needs a partition",
		"GET /?api=record&delivery=x" + billing:           "400 .*delivery must",
		"GET /?api=record&from=17" + billing:              "400 .*from must",
		"GET /?api=find" + billing:                        "400 .*: id",
		"POST /?api=discard" + billing:                    "400 .*a ticket or a delivery",
		"POST /?api=discard&ticket=" + billing:            "410 .*nothing was changed",
		"GET /?" + strings.Repeat("x", 4097):              "414 .*4096",
	} {
		method, target, _ := strings.Cut(request, " ")
		w := s.do(method, target)
		assert.Regexp(t, "^"+want, fmt.Sprint(w.Code, " ", w.Body), request)
	}
	w := httptest.NewRecorder()
	s.handler.ServeHTTP(w, httptest.NewRequest("POST", "http://localhost/?api=count", strings.NewReader("body")))
	assert.Equal(t, http.StatusRequestEntityTooLarge, w.Code)
	assert.Len(t, s.deadLetters(), 1)
}

func TestBodyOfUnknownLength(t *testing.T) {
	server := httptest.NewServer(newSite(t, 1, web.Options{}).handler)
	defer server.Close()
	for body, want := range map[string]int{"": http.StatusOK, "x": http.StatusRequestEntityTooLarge} {
		r, err := http.NewRequestWithContext(t.Context(), "POST", server.URL+"/?api=count"+billing,
			io.MultiReader(strings.NewReader(body)))
		require.NoError(t, err)
		r.TransferEncoding = []string{"chunked"}
		r.Header.Set("Eventbroker-Token", token)
		answer, err := server.Client().Do(r)
		require.NoError(t, err)
		assert.Equal(t, want, answer.StatusCode, body)
		require.NoError(t, answer.Body.Close())
	}
}

func TestPending_SaysThatItEndsAtALimit(t *testing.T) {
	s := newSite(t, 8, web.Options{})
	for i := range 8 {
		s.take(i, strings.Repeat("x", 1_000_000))
		a := s.ask("GET", "pending"+billing)
		assert.Len(t, a.Records, min(i+1, 5))
		assert.Equal(t, i >= 4, a.Cut, i)
	}
}

func TestLists_ComeInPages(t *testing.T) {
	s := newSite(t, 64, web.Options{})
	var all, even []string
	for i := range 60 {
		all = append(all, fmt.Sprint(i))
		s.reject(s.take(0, all[i]), []string{"is even", "is odd"}[i%2])
		if i%2 == 0 {
			even = append(even, all[i])
		}
	}
	check := func(query string, payloads []string, lengths ...int) {
		gotPayloads, gotLengths := s.pages(query + billing)
		assert.Equal(t, payloads, gotPayloads, query)
		assert.Equal(t, lengths, gotLengths, query)
	}
	check("letters", all, 25, 25, 10)
	check("letters&reason=even", even, 25, 5)
	check("pending", nil, 0)
	for i := range 50 {
		s.take(i, all[i])
	}
	check("pending", all[:50], 25, 25)
	for i := 50; i < 60; i++ {
		s.publish(63, all[i])
	}
	check("waiting", all, 25, 25, 10)
	for i := range 60 {
		s.delay(all[(i+30)%60], time.Duration(2-i/30)*time.Hour)
	}
	check("delayed", all, 25, 25, 10)
}

// The broker ends an answer at 4 MiB, which is not the end of the partition.
func TestWaiting_CutsLongPayloads(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	for range 6 {
		s.publish(0, strings.Repeat("x", 1<<20))
	}
	records := s.ask("GET", "waiting&topic=orders").Records
	require.Len(t, records, 6)
	assert.Len(t, records[5].Payload, 4096)
}

func TestDiscard_AffectsOnlyWhatWasCounted(t *testing.T) {
	s := newSite(t, 2, web.Options{})
	slow := s.take(1, "has a lower number")
	s.reject(s.take(0, "counted"), "timeout")
	s.reject(s.take(0, "other reason"), "declined")
	counted := s.ask("POST", "count&reason=time"+billing)
	assert.Equal(t, 1, counted.Count)
	s.reject(slow, "timeout")
	s.reject(s.take(0, "later"), "timeout")

	assert.Equal(t, 1, s.ask("POST", "discard&ticket="+counted.Ticket).Count)
	assert.ElementsMatch(t, []string{"has a lower number", "other reason", "later"}, s.deadLetters())
	assert.Equal(t, http.StatusGone, s.do("POST", "/?api=discard&ticket="+counted.Ticket).Code)
}

func TestCancel(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	s.delay("a", time.Hour)
	s.delay("b", time.Hour)
	assert.Equal(t, 2, s.ask("GET", "overview").Topics[0].Delayed)
	assert.Equal(t, 1, s.ask("POST", "cancel&topic=orders&id=a").Count)
	assert.Equal(t, 1, s.ask("GET", "overview").Topics[0].Delayed)
	assert.Zero(t, s.ask("POST", "cancel&topic=orders&id=a").Count)
	assert.Equal(t, []string{"b"}, s.delayed())
}

func TestCount_KeepsFewTickets(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	var tickets []string
	for range 17 {
		tickets = append(tickets, s.ask("POST", "count"+billing).Ticket)
	}
	assert.Equal(t, http.StatusGone, s.do("POST", "/?api=discard&ticket="+tickets[0]).Code)
	assert.Equal(t, http.StatusOK, s.do("POST", "/?api=discard&ticket="+tickets[1]).Code)
}

func TestOverview_IsNewAfterASecondOrAChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t, 1, web.Options{})
		group := func() admin.Group { return s.ask("GET", "overview").Topics[0].Groups[0] }
		assert.Zero(t, group().DeadLetters)
		record := s.take(0, "a")
		s.reject(record, "")
		assert.Zero(t, group().DeadLetters)
		time.Sleep(1001 * time.Millisecond)
		assert.Equal(t, 1, group().DeadLetters)

		assert.Equal(t, 1, s.ask("POST", fmt.Sprint("redeliver&delivery=", record.Delivery, billing)).Count)
		assert.Zero(t, group().DeadLetters)
		assert.Equal(t, "a", s.take(0, "b").Payload)
	})
}

// A silentClient answers no call until it is released, and then fails.
type silentClient struct {
	remote.Client
	calls   atomic.Int64
	release chan struct{}
}

func (c *silentClient) Call(context.Context, []byte, bool) ([]byte, error) {
	c.calls.Add(1)
	<-c.release
	return nil, broker.ErrUnreachable
}

func TestSilentBroker_CollectsFewCalls(t *testing.T) {
	for query, calls := range map[string]int64{"overview": 1, "pending" + billing: 8} {
		synctest.Test(t, func(t *testing.T) {
			client := &silentClient{release: make(chan struct{})}
			s := siteOf(t, private.NewRemote(client, broker.Limits{}), web.Options{})
			start := time.Now()
			for range 2 {
				var tabs sync.WaitGroup
				for range 20 {
					tabs.Go(func() {
						assert.Contains(t, s.do("GET", "/?api="+query).Body.String(), "not answered within 5s")
					})
				}
				tabs.Wait()
			}
			assert.Equal(t, 10*time.Second, time.Since(start))
			assert.Equal(t, calls, client.calls.Load())

			close(client.release)
			w := s.do("GET", "/?api="+query)
			assert.Regexp(t, "^503 .*unreachable", fmt.Sprint(w.Code, " ", w.Body))
		})
	}
}
