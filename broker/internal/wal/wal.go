// Package wal has what the write-ahead logs of the event broker and of pub-sub share.
package wal
