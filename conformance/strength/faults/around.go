package faults

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
)

// Before does something before each call of these operations.
func Before[B model.System](do func(b B, c Call), ops ...string) func(B) Perform {
	return func(b B) Perform {
		return func(c Call) (any, error) {
			if slices.Contains(ops, c.Op) {
				do(b, c)
			}
			return Do(b, c)
		}
	}
}

// After changes the results of these operations. It is not called after errors.
func After[B model.System](change func(b B, c Call, result any) any, ops ...string) func(B) Perform {
	return func(b B) Perform {
		return func(c Call) (any, error) {
			result, err := Do(b, c)
			if err == nil && slices.Contains(ops, c.Op) {
				result = change(b, c, result)
			}
			return result, err
		}
	}
}

// AfterError does something after each call of these operations that failed.
func AfterError[B model.System](do func(b B, c Call), ops ...string) func(B) Perform {
	return func(b B) Perform {
		return func(c Call) (any, error) {
			result, err := Do(b, c)
			if err != nil && slices.Contains(ops, c.Op) {
				do(b, c)
			}
			return result, err
		}
	}
}

// InsteadOfError returns a result in place of an error.
func InsteadOfError[B model.System](result any, when func(b B, c Call) bool, ops ...string) func(B) Perform {
	return func(b B) Perform {
		return func(c Call) (any, error) {
			got, err := Do(b, c)
			if err != nil && slices.Contains(ops, c.Op) && when(b, c) {
				return result, nil
			}
			return got, err
		}
	}
}

// Refuses returns an error for calls that are valid.
func Refuses[B model.System](when func(b B, c Call) bool, ops ...string) func(B) Perform {
	return func(b B) Perform {
		return func(c Call) (any, error) {
			if slices.Contains(ops, c.Op) && when(b, c) {
				return nil, &model.InvalidArgument{Argument: c.Op, Reason: "is refused"}
			}
			return Do(b, c)
		}
	}
}
