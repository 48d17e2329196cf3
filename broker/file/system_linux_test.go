package file

import (
	"os"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker"
)

func TestBlockUnit_IsNotTheSizeOfATransfer(t *testing.T) {
	assert.EqualValues(t, 4096, blockUnit(&syscall.Statfs_t{Bsize: 1 << 20, Frsize: 4096}))
	assert.EqualValues(t, 512, blockUnit(&syscall.Statfs_t{Bsize: 512}))
}

func TestSystem_NamesTheLocksThatAKernelLacks(t *testing.T) {
	file := must(os.Create(tempPath(t)))
	defer func() { assert.NoError(t, file.Close()) }()
	_, err := newNativeSystem(file).lock(-1, false) // a negative offset has the same errno as an unknown command
	assert.ErrorIs(t, err, broker.ErrStorage)
	assert.ErrorContains(t, err, "this system has no open file description locks")
}
