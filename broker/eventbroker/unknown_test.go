package eventbroker_test

import (
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestUnknownName_ListsExistingNames(t *testing.T) {
	checkUnknown(t, "memory:")
	checkUnknown(t, filepath.Join(t.TempDir(), "shop.db"))
}

func TestCluster_UnknownNameListsExistingNames(t *testing.T) {
	checkUnknown(t, startCluster(t)+"/shop")
}

func checkUnknown(t *testing.T, address string) {
	var log strings.Builder
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
	b := open(t, address, eventbroker.Options{})
	_, err := b.Inspect("order")
	assert.EqualError(t, err, `invalid argument: topic: "order" does not exist; there are no topics`)
	must(b.Create("reminders", 1))
	must(b.CreateWith("orders", event.CreateOptions{Groups: []string{"mail", "billing"}}))
	must(b.JoinWith("orders", "billing", "web-1", event.Rules{}))

	_, err = b.Send(t.Context(), "order", "book", event.SendOptions{})
	assert.ErrorContains(t, err, `"order" does not exist; the topics are: orders, reminders`)
	_, err = b.Pause("orders", "biling")
	assert.ErrorContains(t, err, `"biling" does not exist; the groups are: billing, mail`)
	assert.EqualError(t, b.WaitIdle(t.Context(), "orders", "biling"), err.Error())
	_, err = b.NextAt("orders", "billing", "web1", nil, 1, time.Now())
	assert.ErrorContains(t, err, `"web1" is not in the group "billing"; the members are: web-1`)
	_, err = b.NextAt("orders", "biling", "web-1", nil, 1, time.Now())
	assert.ErrorContains(t, err, `the group "biling", which does not exist; the groups are: billing, mail`)

	for group, list := range map[string]func(group string) any{
		"biling":  func(g string) any { return must(b.Failures("orders", g)) },
		"after":   func(g string) any { return must(b.FailuresAfter("orders", g, 0, 1)) },
		"pending": func(g string) any { return must(b.Pending("orders", g, 1)) },
		"peek":    func(g string) any { return must(b.Peek("orders", g, 0, 0, 1)) },
	} {
		log.Reset()
		assert.Empty(t, list(group))
		assert.Contains(t, log.String(), `not exist" topic=orders group=`+group+` existing="billing, mail"`)
		log.Reset()
		assert.Empty(t, list(group))
		assert.Empty(t, list("billing"))
		assert.Empty(t, must(b.Peek("orders", "", 0, 0, 1)))
		assert.Empty(t, log.String())
	}
}
