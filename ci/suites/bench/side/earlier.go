//go:build earlier

package main

import "log"

func openNewer(queue string, _ int, _ string) sender {
	log.Fatalf("an earlier commit has no queue %q", queue)
	return nil
}

func joinCrowd(string, int, string, string) { log.Fatal("an earlier commit has no crowd in Go") }
