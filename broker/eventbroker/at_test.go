package eventbroker_test

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// open returns the broker at the address, and closes it at the end of the test.
func open(t *testing.T, address string, o eventbroker.Options) *event.Broker {
	t.Helper()
	b, err := eventbroker.At(t.Context(), address, o)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, b.Close()) })
	return b
}

// refuse checks that At fails with an invalid argument of this name, and returns the message.
func refuse(t *testing.T, argument, address string, o eventbroker.Options) string {
	t.Helper()
	_, err := eventbroker.At(t.Context(), address, o)
	var invalid *broker.ArgumentError
	require.ErrorAs(t, err, &invalid, "%q", address)
	assert.Equal(t, argument, invalid.Argument, "%q", address)
	return err.Error()
}

// startCluster starts a server with a replica of the name shop, and returns the server's URL.
func startCluster(t *testing.T) string {
	t.Helper()
	url := natstest.New(t, 1, natstest.Options{}).URL()
	natstest.Create(t, url, "shop")
	replica, err := natscluster.StartReplica(t.Context(), url, "shop", natscluster.ReplicaOptions{})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, replica.Close()) })
	return url
}

func TestAt_RefusesTyposAndCreatesNoFile(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("NATS_URL", "")
	for advice, addresses := range map[string][]string{
		"is empty": {"", " \n"},
		"write exactly memory:": {
			"memory", ":memory", "memory://", "memory://shop", "Memory:", ":MEMORY:", "mem:", "memory:shop",
			"in-memory", "memory: ", "memory;",
		},
		"nats://HOST:PORT/NAME": {
			"nats:/h/x", "nats//h/x", "nats;//h/x", "nats:x", "host:4222/x", "host:4222", "localhost", "127.0.0.1",
			"nats://host:4222", "nats://", "file:x", "sqlite:x.db", "ntas//h/x", "://h/x", "BROKER=shop.db",
			"me:secret@host", "nats:/me:secret@h/x", "nats//secret@h/x", "host=db password=secret",
			"nats://me:secret@h", "nats:/h/x?password=a@secret", "nats:/h/x?password=secret@b", "my-host:port",
		},
		"a mistyped URL":      {"a-b://me:secret@h/x", "//me:secret@h/x", "./nats://secret@h/x", "/a/me:secret@h/x"},
		"is not supported":    {"redis://", "sqlite:///x", "file:///x", "amqp://me:secret@h/x"},
		"name of the cluster": {"nats://h/a.b", "nats://h/x?password=secret", "nats://h/$NAME"},
		"nats://host:4222":    {"nats://me:secret/x"},
		"NATS_URL is not set": {"nats:///x"},
		"white space":         {" shop.db", "shop.db ", "shop.db\r", "./shop.db\n", " memory:", "\ufeffshop.db"},
		"quotes":              {`"shop.db"`, "'memory:'", `./shop.db"`, `"nats://me:secret@h/x"`},
		"not expanded":        {"$BROKER", "${BROKER}", "./$NAME.db", "$HOME/shop.db", "%BROKER%", "{{ broker }}"},
		"variable":            {"{broker}", "shop-{}.db", "@broker@"},
		"a flag":              {"--help", "-h", "--broker=shop.db"},
		"with options":        {"shop.db?sync=1"},
		"only a shell":        {"~", "~/shop.db"},
		"without a value":     {"None", "null", "undefined", "<nil>", "-", "(null)", "Optional.empty", "%s"},
		"folder":              {".", "missing/shop.db"},
	} {
		for _, address := range addresses {
			message := refuse(t, "address", address, eventbroker.Options{})
			assert.Contains(t, message, advice, "%q", address)
			assert.NotContains(t, message, "secret")
		}
	}
	b := open(t, "memory:", eventbroker.Options{})
	for _, path := range []string{"memory:", "$NAME.db", "nats://me:secret@h/x", "amqp://me:secret@h/x"} {
		err := b.Backup(path)
		assert.ErrorContains(t, err, "invalid argument: path: ")
		assert.NotContains(t, err.Error(), "secret")
	}
	files, err := os.ReadDir(".")
	require.NoError(t, err)
	assert.Empty(t, files)
}

func TestAt_OpensOddNamesOnPurpose(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("$NAME.db", nil, 0o600))
	require.NoError(t, os.Mkdir("$folder", 0o700))
	paths := []string{"./memory", "memory", "./None", "$NAME.db", "$folder/x.db", "memory.db", "nats.db", "a b"}
	if runtime.GOOS != "windows" {
		paths = append(paths, "./memory:", "./file:x", "shop-2026-12-29T10:30.db")
	}
	for _, path := range paths {
		assert.Equal(t, "file", open(t, path, eventbroker.Options{}).Home(), path)
		assert.FileExists(t, path)
	}
	assert.Equal(t, "memory", open(t, "memory:", eventbroker.Options{}).Home())
}

func TestAt_EachBrokerInMemoryIsNew(t *testing.T) {
	for _, address := range []string{"memory:", "memory:", ":memory:"} {
		b := open(t, address, eventbroker.Options{})
		assert.Equal(t, broker.Options{MaxPayload: 1 << 20, KafkaLimits: true, MaxBytes: 256 << 20}, b.Options())
		isNew, err := b.Create("orders", 1)
		require.NoError(t, err)
		assert.True(t, isNew)
	}
}

func TestAt_ValidatesOptionsInEveryHome(t *testing.T) {
	path := filepath.Join(t.TempDir(), "shop.db")
	for _, address := range []string{"memory:", path} {
		for argument, o := range map[string]eventbroker.Options{
			"capacity":    {Capacity: -1},
			"max_payload": {MaxPayload: 1<<20 + 1},
			"max_bytes":   {MaxBytes: -1},
			"timeout":     {Timeout: time.Microsecond},
			"lease":       {Lease: time.Second},
			"key":         {Certificate: "me.pem"},
			"certificate": {Key: "me.key"},
			"NoSync":      {Sync: true, NoSync: true},
		} {
			refuse(t, argument, address, o)
		}
		assert.NoFileExists(t, path)
		open(t, address, eventbroker.Options{
			Sync: true, Timeout: time.Minute, Lease: time.Minute, Credentials: "no.creds", CA: "no.pem",
		})
		open(t, address, eventbroker.Options{NoSync: true})
	}
}

// checkExisting needs a broker with the capacity 7, the option Binary, and otherwise the defaults of [event.New].
func checkExisting(t *testing.T, address string) {
	t.Helper()
	for _, o := range []eventbroker.Options{{}, {Capacity: 7}, {Capacity: 7, MaxPayload: 1024, Binary: new(true)}} {
		assert.Equal(t, broker.Options{MaxPayload: 1024, Binary: true}, open(t, address, o).Options())
	}
	for argument, o := range map[string]eventbroker.Options{
		"capacity":    {Capacity: 1_000_000},
		"max_payload": {MaxPayload: 1 << 20},
		"binary":      {Binary: new(false)},
		"max_bytes":   {MaxBytes: 256 << 20},
	} {
		assert.Contains(t, refuse(t, argument, address, o), "was created with")
	}
}

func TestAt_FileKeepsItsSettings(t *testing.T) {
	path := filepath.Join(t.TempDir(), "old.db")
	b, err := file.Open(path, file.Options{Capacity: 7, MaxPayload: 1024, Binary: new(true), KafkaLimits: new(false)})
	require.NoError(t, err)
	require.NoError(t, b.Close())
	checkExisting(t, path)

	b = open(t, filepath.Join(t.TempDir(), "new.db"), eventbroker.Options{})
	assert.Equal(t, broker.Options{MaxPayload: 1 << 20, KafkaLimits: true}, b.Options())
}

func TestCluster_KeepsItsSettings(t *testing.T) {
	url := startCluster(t)
	b, err := natscluster.Connect(t.Context(), url, "shop", 7, natscluster.Options{Binary: true})
	require.NoError(t, err)
	require.NoError(t, b.Close())
	t.Setenv("NATS_URL", url)
	checkExisting(t, "nats:///shop")
}

func TestCluster_ClientsRaceToCreate(t *testing.T) {
	t.Parallel()
	address := startCluster(t) + "/shop"
	// Any client may win. The even ones have no wishes, so they must all connect.
	brokers := make([]*event.Broker, 8)
	errs := make([]error, len(brokers))
	var clients sync.WaitGroup
	for i := range brokers {
		o := eventbroker.Options{MaxPayload: i % 2 * i * 1000}
		clients.Go(func() { brokers[i], errs[i] = eventbroker.At(t.Context(), address, o) })
	}
	clients.Wait()
	require.NoError(t, errs[0])
	won := brokers[0].Options()
	assert.Equal(t, broker.Options{MaxPayload: won.MaxPayload, KafkaLimits: true, MaxBytes: 256 << 20}, won)
	for i, b := range brokers {
		if i%2 == 1 && i*1000 != won.MaxPayload {
			assert.ErrorContains(t, errs[i], fmt.Sprint("was created with ", won.MaxPayload))
			continue
		}
		require.NoError(t, errs[i])
		assert.Equal(t, won, b.Options())
		assert.Equal(t, "cluster", b.Home())
		assert.NoError(t, b.Close())
	}
}
