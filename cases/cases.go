// Package cases has the contract and the cases that every implementation must pass. Each
// folder has the cases of one system. The folder event has a folder for each profile.
package cases

import "embed"

// FS has the contract and the cases, for package corpus. It includes hidden files, so that
// they are reported as mistakes.
//
//go:embed *.md proofs.txt all:event all:message all:pubsub all:assign
var FS embed.FS
