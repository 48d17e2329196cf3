package event

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A billingError does not show its cause in its text.
type billingError struct{ cause error }

func (*billingError) Error() string { return "billing failed" }

func (e *billingError) Unwrap() error { return e.cause }

func panicInLibrary() error { return errors.New(strings.Repeat("x", -len(errNo.Error()))) }

func panicWithCause() error { panic(&billingError{errNo}) }

const reasonOfPanic = `^panic: billing failed; caused by no; at service_reason_test.go:\d+ in panicWithCause$`

// reasonOf returns the reason of the dead letter that the code makes as a handler.
func reasonOf(t *testing.T, code func() error) string {
	b := newTopic(t, 1)
	s := serve(t, b, func(context.Context, *HeldRecord) error { return code() }, ServeOptions{MaxAttempts: 1})
	require.NoError(t, b.WaitIdle(t.Context(), "t", "g"))
	require.Empty(t, s.Stop(t.Context()))
	return failures(t, b)[0].Reason
}

func TestServe_AReasonHasTheRootOfItsError(t *testing.T) {
	logged(t)
	cycle := &billingError{}
	cycle.cause = cycle
	for err, want := range map[error]string{
		fmt.Errorf("bank: %w", errNo):                "bank: no",
		&billingError{fmt.Errorf("bank: %w", errNo)}: "billing failed; caused by no",
		&billingError{errors.Join(errNo, cycle)}:     "billing failed; caused by no",
		(*billingError)(nil):                         "billing failed",
		cycle:                                        "billing failed",
	} {
		assert.Equal(t, want, reasonOf(t, func() error { return err }))
	}
}

func TestServe_APanicHasItsPlaceAndNoneOfOurFrames(t *testing.T) {
	text := logged(t)
	assert.Regexp(t, reasonOfPanic, reasonOf(t, panicWithCause))
	assert.Regexp(t, `count; at service_reason_test.go:\d+ in panicInLibrary$`, reasonOf(t, panicInLibrary))
	assert.Regexp(t, `stack="strings.Repeat\(.*event.panicInLibrary\(`, text.String())
	assert.NotContains(t, text.String(), "service_worker.go")
	assert.NotContains(t, text.String(), "runtime")
}

func TestConsume_APanicHasItsPlace(t *testing.T) {
	logged(t)
	defer func(known func() string) { mainModule = known }(mainModule)
	mainModule = func() string { return "" } // as with Bazel
	b := newTopic(t, 1)
	assert.Panics(t, func() {
		_ = b.Consume(t.Context(), "t", "g", func(context.Context, *HeldRecord) error {
			return panicWithCause()
		}, ConsumeOptions{MaxAttempts: 1})
	})
	assert.Regexp(t, reasonOfPanic, failures(t, b)[0].Reason)
}

func TestServe_AHandlerOfAnotherModuleHasAPlace(t *testing.T) {
	logged(t)
	before := mainModule
	t.Cleanup(func() { mainModule = before })
	mainModule = func() string { return "example.com/shop" }
	assert.Regexp(t, ` in panicInLibrary$`, reasonOf(t, panicInLibrary))
}
