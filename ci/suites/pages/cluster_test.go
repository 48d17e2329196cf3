package pages_test

import (
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// pageURL marks a program that needs a cluster with the name "orders".
const pageURL = "nats://127.0.0.1:4222"

// Runs the operator's setup, and gives each program a server and a replica of its own.
func TestCluster(t *testing.T) {
	skipIfShort(t)
	t.Run("first example", checkFirstExample)
	t.Run("setup", checkSetup)
	for language, check := range map[string]func(*testing.T, []program){"go": checkGo, "python": checkPython, "cpp": checkCpp, "java": checkJava} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			all := findPrograms(t, language, true)
			for i := range all {
				url := natstest.New(t, 1, natstest.Options{}).URL()
				natstest.StartReplica(t, url, "orders")
				all[i].text = strings.ReplaceAll(all[i].text, pageURL, url)
			}
			check(t, all)
		})
	}
}
