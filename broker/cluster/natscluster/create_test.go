package natscluster

import (
	"errors"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// CL-21
func TestCreate_IsTheOnlyWayToStreams(t *testing.T) {
	url := servers(t, 1, "").URL()
	_, err := onlyStart(t, url, ReplicaOptions{})
	require.ErrorIs(t, err, ErrUnsuitable)
	assert.Regexp(t, "EB_orders: it does not exist.*first start.*--name orders --create.*the data is lost", err)

	require.NoError(t, Create(testContext(t), url, "orders", ReplicaOptions{}))
	require.ErrorIs(t, Create(testContext(t), url, "orders", ReplicaOptions{}), ErrExists)

	require.NoError(t, testLog(t, url).js.DeleteStream(testContext(t), "EBS_orders")) // as after an interruption
	_, err = onlyStart(t, url, ReplicaOptions{})
	require.ErrorContains(t, err, "EBS_orders: it does not exist")
	require.NoError(t, Create(testContext(t), url, "orders", ReplicaOptions{}))
	_, err = onlyStart(t, url, ReplicaOptions{})
	require.NoError(t, err)
}

func TestCreate_OnSeveralMachinesAtOnce(t *testing.T) {
	url := servers(t, 3, "").URL()
	var errs [3]error
	var machines sync.WaitGroup
	for i := range errs {
		machines.Go(func() { errs[i] = Create(testContext(t), url, "orders", ReplicaOptions{}) })
	}
	machines.Wait()
	assert.Contains(t, errs, nil)
	for _, err := range errs {
		assert.True(t, err == nil || errors.Is(err, ErrExists), "%v", err)
	}
	_, err := onlyStart(t, url, ReplicaOptions{})
	require.NoError(t, err)
}
