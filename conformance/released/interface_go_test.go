package released_test

import (
	"path/filepath"
	"strings"
	"testing"
)

// publicPackages is the beginning of their paths. apidiff leaves out those below internal.
const publicPackages = "github.com/eventbroker/eventbroker/broker"

func TestInterface_Go(t *testing.T) {
	t.Parallel()
	releases, today, folder := releaseTrees(t), todaysTree(t), t.TempDir()
	for _, tr := range append(releases, today) {
		tr.run(t, "apidiff", "-m", "-w", filepath.Join(folder, tr.name), publicPackages)
	}
	// changes maps each name with an incompatible change to apidiff's message.
	changes := func(from, to string) map[string]string {
		found := map[string]string{}
		report := today.run(t, "apidiff", "-m", "-incompatible", filepath.Join(folder, from), filepath.Join(folder, to))
		for line := range strings.Lines(report) {
			name, message, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(line), "- "), ": ")
			found[name] += "(apidiff: " + message + ")"
		}
		return found
	}
	for _, release := range releases {
		breaks := changes(release.name, today.name)
		if release.name == overruledRelease {
			for name, message := range changes(release.name, overrulingRelease) {
				if breaks[name] == message && !strings.Contains(message, "removed") {
					delete(breaks, name)
				}
			}
		}
		reportBreaks(t, release, breaks)
	}
}
