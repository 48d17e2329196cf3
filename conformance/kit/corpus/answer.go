package corpus

import (
	"errors"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// Answer makes a call on the reference model and returns it as a step with the
// model's answer.
func Answer(m model.System, call Call) Step {
	value, err := m.Call(call.Op, call.Args)
	return Step{Call: call, Returns: value, Raises: KindOf(err)}
}

// KindOf returns the kind of an error of the model, and "" for nil. An error that no
// case can expect is its own kind.
func KindOf(err error) string {
	var invalid *model.InvalidArgument
	var late *model.TimedOut
	var full *model.NoRoom
	switch {
	case err == nil:
		return ""
	case errors.As(err, &invalid):
		return surface.InvalidArgument
	case errors.As(err, &late):
		return surface.TimedOut
	case errors.As(err, &full):
		return surface.Full
	}
	return err.Error()
}
