package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withAnswers returns a crowd whose workers print these lines, and after them empty lines.
func withAnswers(t *testing.T, answers ...string) *crowd {
	c := &crowd{workers: withRole("serve", len(answers), 1), stopPlace: func() {}}
	t.Cleanup(func() { assert.NoError(t, c.stop()) })
	for i, lines := range answers {
		script := "exec <&3 >&3; for line in " + lines + `; do read -r _; echo "$line"; done; ` +
			"while read -r _; do echo; done"
		require.NoError(t, c.launch([]string{"sh", "-c", script}, c.workers[i:i+1]))
	}
	return c
}

func TestACrowdMustHandleEveryRecordOnce(t *testing.T) {
	f, err := withAnswers(t, "'7 8' 9", "''", "'' 5").collect(4, timeout)
	require.NoError(t, err)
	assert.Equal(t, []float64{7, 8, 9, 5}, f.delays)
	_, err = withAnswers(t, "7", "8").collect(1, timeout)
	require.EqualError(t, err, "1 records were sent, but 2 handled")
	_, err = withAnswers(t, "7", "8").collect(3, time.Millisecond)
	require.EqualError(t, err, "3 records were sent, but 2 handled")
}
