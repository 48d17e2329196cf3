//go:build !linux

package wal

import "github.com/eventbroker/eventbroker/broker/internal/osfile"

// Sync is [osfile.Sync].
func (f DataFile) Sync() error { return osfile.Sync(f.File) }
