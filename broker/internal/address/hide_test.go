package address

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestHide_ShowsTheSchemeTheHostsAndTheName(t *testing.T) {
	for text, want := range map[string]string{
		"nats://me:pw@a:1,tls://t@[::1]:2/shop": "nats://***@a:1,tls://***@[::1]:2/shop",
		"--server=token@a:4222":                 "--server=***@a:4222",
		"nats:/me:p/w!@a/shop":                  "nats:/***@a/shop",
		"nats://me:pw10.0.0.1:4222/shop":        "nats://***",
		"nats://a/shop?token=x":                 "nats://a/shop?***",
		"wss://a/proxy?token=x/shop":            "wss://a/proxy?***",
		"amqp://me:pw@a":                        "amqp://***@a",
	} {
		assert.Equal(t, "at "+want+": no", Hide("at "+text+": no", text))
	}
}

func TestHide_FindsAChangedAddress(t *testing.T) {
	const text = "nats://shop:file's@a:4222/shop"
	for message, want := range map[string]string{
		"open /srv/nats:/shop:file's@a:4222/shop": "open /srv/nats:/shop:***@a:4222/shop",
		`'nats://shop:file'\''s@a:4222/shop'`:     `'nats://shop:***@a:4222/shop'`,
		`"nats://shop:fi" is too long`:            `"nats://shop:***" is too long`,
		"the shop file is missing":                "the shop file is missing",
	} {
		assert.Equal(t, want, Hide(message, text))
	}
	assert.Equal(t, `"nats://***@a"`, Hide(`"nats://caf\u00e9s@a"`, "nats://cafés@a"))
	assert.Equal(t, "nats:///shop", Hide("nats:///shop", "nats://shop:pw@a"))
}

func TestHide_LeavesOtherTexts(t *testing.T) {
	for _, text := range []string{
		"tls/ca.pem", "nats/shop.db", "/backups/10.0.0.1:4222/a/b.db", "2027-01-09T12:30:45+01:00", "tenant:order:1234",
		"ann@example.com", "welcome:ann@example.com", "https://example.com/item/7?size=2", `{"to":"ann@example.com"}`,
		"nats://a:1,b:2/shop", "nats:///shop", "127.0.0.1:9464", "--header=a=b", "@file.json", "celery@localhost.db",
	} {
		assert.Equal(t, text, Hide(text, text))
	}
}

func TestParse_ShowsNoPathOfAWebSocket(t *testing.T) {
	a, err := Parse("wss://a/proxy/token/shop", "BROKER")
	assert.NoError(t, err)
	assert.Equal(t, "wss://a/***/shop", a.Shown)
	for _, pasted := range []string{a.Shown, "wss://a/proxy?***/shop"} {
		_, err = Parse(pasted, "BROKER")
		assert.ErrorContains(t, err, "put the path back")
	}
}
