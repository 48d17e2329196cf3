//go:build !linux

package file

import "os"

// newNativeSystem is never called, because tuning.portable is always true.
func newNativeSystem(*os.File) system { return nil }
