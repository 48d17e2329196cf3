//go:build !linux && !darwin

package file

import (
	"errors"
	"io/fs"
	"os"
)

const (
	isSupported = false
	noFollow    = 0
)

// These functions are never called, because Open fails before.

func lockFile(*os.File, bool) (bool, error) { return false, errors.ErrUnsupported }

func unlockFile(*os.File) {}

func mapPage(*os.File) ([]byte, error) { return nil, errors.ErrUnsupported }

func unmapPage([]byte) {}

func inodeOf(fs.FileInfo) uint64 { return 0 }

func copyOwner(string, fs.FileInfo) {}

func networkFileSystem(string) string { return "" }

func freeBytes(string) int64 { return -1 }
