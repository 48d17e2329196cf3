//go:build !windows

package file

import (
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	errNoSpace    = syscall.ENOSPC
	errUnreadable = syscall.EIO
)

func symlink(t *testing.T, target, name string) { require.NoError(t, os.Symlink(target, name)) }
