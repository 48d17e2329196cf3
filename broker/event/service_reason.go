package event

import (
	"runtime/debug"
	"sync"

	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/internal/handler"
)

// longestChain is how many wrapped errors are followed, because a chain may be a cycle.
const longestChain = 100

// errorReason returns the reason for an error that the user's code has returned.
func errorReason(err error) string {
	return service.Reason{Text: handler.Text(err), Cause: rootText(err)}.Format(MaxReason)
}

// panicReason returns the reason for a panic with this text and value.
func panicReason(text string, value any, stack handler.Stack) string {
	reason := service.Reason{Text: text, Cause: rootText(value)}
	reason.File, reason.Line, reason.Function = stack.Place(mainModule())
	return reason.Format(MaxReason)
}

// mainModule returns the path of the program's module, or "" if it was built without modules.
var mainModule = sync.OnceValue(func() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info.Main.Path
	}
	return ""
})

// rootText returns the text of the innermost error that the value wraps, or "" if it wraps none.
func rootText(value any) string {
	root := unwrapFirst(value)
	if root == nil {
		return ""
	}
	for range longestChain {
		next := unwrapFirst(root)
		if next == nil {
			break
		}
		root = next
	}
	return handler.Text(root)
}

// unwrapFirst returns the first error that the value wraps, or nil.
func unwrapFirst(value any) error {
	defer func() { _ = recover() }() // the user's method may panic, for example on a nil pointer
	switch wrapper := value.(type) {
	case interface{ Unwrap() error }:
		return wrapper.Unwrap()
	case interface{ Unwrap() []error }:
		if all := wrapper.Unwrap(); len(all) > 0 {
			return all[0]
		}
	}
	return nil
}
