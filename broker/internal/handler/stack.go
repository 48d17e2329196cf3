package handler

import (
	"fmt"
	"log/slog"
	"runtime"
	"slices"
	"strings"
)

const (
	ownPackages  = "github.com/eventbroker/eventbroker/broker"
	deepestStack = 100 // frames, as in Go's own traces
)

// A Stack has the program counters of a panic, innermost first. It becomes text only if it is logged.
type Stack []uintptr

// CaptureStack returns the stack of the panic that its caller has recovered.
func CaptureStack() Stack {
	var counters [deepestStack]uintptr
	const skipped = 3 // Callers, CaptureStack and the deferred function
	return slices.Clone(counters[:runtime.Callers(skipped, counters[:])])
}

func (s Stack) frames(yield func(runtime.Frame) bool) {
	frames := runtime.CallersFrames(s)
	for more := len(s) > 0; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if !yield(frame) {
			return
		}
	}
}

// LogValue returns the frames as Go prints them, but without arguments and hidden frames.
func (s Stack) LogValue() slog.Value {
	var text strings.Builder
	for frame := range s.frames {
		if !isHidden(frame) {
			fmt.Fprintf(&text, "%s(...)\n\t%s:%d\n", frame.Function, frame.File, frame.Line)
		}
	}
	return slog.StringValue(text.String())
}

// Place returns the innermost place in the module, or otherwise in the handler's package.
func (s Stack) Place(module string) (file string, line int, function string) {
	frame := s.findUser(module)
	_, function = splitFunction(frame.Function)
	return frame.File, frame.Line, function
}

func (s Stack) findUser(module string) runtime.Frame {
	innermost := map[string]runtime.Frame{} // path of a package => its first frame
	var outermost string
	for frame := range s.frames {
		if frame.Function == ownPackages+"/event.(*dispatcher).callInLoop" { // the rest is outside the loop
			break
		}
		if isHidden(frame) {
			continue
		}
		outermost, _ = splitFunction(frame.Function)
		if outermost == "main" || isWithin(outermost, module) {
			return frame
		}
		if _, seen := innermost[outermost]; !seen {
			innermost[outermost] = frame
		}
	}
	return innermost[outermost]
}

// isHidden reports whether the frame is the broker's or the runtime's.
func isHidden(frame runtime.Frame) bool {
	path, _ := splitFunction(frame.Function)
	return path == "runtime" || (isWithin(path, ownPackages) && !strings.HasSuffix(frame.File, "_test.go"))
}

// splitFunction splits a name such as "example.com/shop.(*Bank).Bill" after the path of its package.
func splitFunction(full string) (path, name string) {
	folder := strings.LastIndexByte(full, '/') + 1
	last, name, _ := strings.Cut(full[folder:], ".")
	return strings.ReplaceAll(full[:folder+len(last)], "%2e", "."), name // the linker escapes the dots of last
}

// isWithin reports whether the path of a package is the root, or below it.
func isWithin(path, root string) bool {
	rest, found := strings.CutPrefix(path, root)
	return found && (rest == "" || rest[0] == '/')
}
