//go:build !linux

package osfile

import "io/fs"

func isSurelyInPlace(fs.FileInfo, string, int64) bool { return false }
