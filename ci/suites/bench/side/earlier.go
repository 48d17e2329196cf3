//go:build earlier

package main

import "log"

func openNewer(queue string, _ int, _ string) sender {
	log.Fatalf("an earlier commit has no queue %q", queue)
	return nil
}
