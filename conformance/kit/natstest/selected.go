package natstest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// selected matches PACKAGE/TEST for the tests that a step of ci/test or ci/prove runs with a server.
var selected = regexp.MustCompile(`^(` + strings.Join([]string{
	`(natscluster|replica|natstest|outage|released)/`,
	`(transfer|eventbroker|promises)/TestCluster_`,
	`(crash|progress)/\w*OnACluster`,
	`pages/Test(Cluster\b|Tutorial\b|Power_)`,
	`watermill/TestSuite_`,
	`\w+/Benchmark`,
}, "|") + `)`)

// requireSelected fails a test that would otherwise be skipped in every step.
func requireSelected(t testing.TB) {
	t.Helper()
	name, isGoTest := strings.CutSuffix(filepath.Base(os.Args[0]), ".test")
	if isGoTest && !selected.MatchString(name+"/"+t.Name()) {
		t.Fatal("no step runs this test with a server; rename it, or add a step and list it in natstest/selected.go")
	}
}
