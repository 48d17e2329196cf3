package adapter

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"time"
)

// nameFolder returns the absolute path of a folder that does not exist.
func nameFolder() (string, error) {
	return filepath.Abs(filepath.Join(tempRoot(), "conform-"+rand.Text()[:12]))
}

// removeFolder retries for a while, because Windows removes no file that a dying process or a virus scanner holds.
func removeFolder(folder string) {
	if _, err := os.Lstat(folder); err != nil {
		return
	}
	for deadline := time.Now().Add(grace); os.RemoveAll(folder) != nil && time.Now().Before(deadline); {
		time.Sleep(20 * time.Millisecond)
	}
}
