package event

import (
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMemberName(t *testing.T) {
	assert.Contains(t, defaultMemberName(), "-"+strconv.Itoa(os.Getpid())+"-")
	first := defaultMemberName()
	assert.NotEqual(t, first, defaultMemberName())
}
