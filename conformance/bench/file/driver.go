//go:build sqlite

package main

// Only ci/bench sets the tag, because compiling SQLite would add minutes to the lint and the tests.
import _ "github.com/mattn/go-sqlite3"
