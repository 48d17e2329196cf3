package model

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// InvalidArgument is the contract's error for invalid arguments. The call changed
// nothing.
type InvalidArgument struct {
	Argument string
	Reason   string
}

func (e *InvalidArgument) Error() string {
	return "invalid argument: " + e.Argument + ": " + e.Reason
}

// TimedOut is the error of a call that would wait forever (PS-13). It changed nothing.
type TimedOut struct{ Reason string }

func (e *TimedOut) Error() string { return "timed out: " + e.Reason }

// NoRoom is the error of a send to a full partition (EX-17), and of a publish to a full message
// broker (OP-03). It changed nothing.
type NoRoom struct{ Reason string }

func (e *NoRoom) Error() string { return "full: " + e.Reason }

// A Range is the integers from Min through Max.
type Range struct{ Min, Max int64 }

func (r Range) contains(n int64) bool { return r.Min <= n && n <= r.Max }

// integer validates an integer. One that needs more than 64 bits is outside every
// range.
func integer(name string, value any, in Range) (int64, error) {
	switch n := value.(type) {
	case int64:
		if in.contains(n) {
			return n, nil
		}
	case *big.Int:
	default:
		return 0, fmt.Errorf("%s: %T is not an integer", name, value)
	}
	return 0, &InvalidArgument{name, fmt.Sprintf("%v is outside %d through %d", value, in.Min, in.Max)}
}

// text reads a string, which may be invalid UTF-8. Null is an invalid argument.
func text(name string, value any) (string, error) {
	switch s := value.(type) {
	case string:
		return s, nil
	case wire.Bytes:
		return string(s), nil
	case nil:
		return "", &InvalidArgument{name, "is null"}
	}
	return "", fmt.Errorf("%s: %T is not a string", name, value)
}

// Limits are the options of the constructors that decide which names and payloads are valid.
type Limits struct {
	MaxPayload  int64 // in bytes
	Binary      bool  // payloads may have any bytes
	KafkaLimits bool  // names follow Kafka's rules for topics; only event has this option
	MaxBytes    int64 // stored bytes from which the broker is full; 0 is no limit, and pubsub has none
}

// The limits in bytes if the option max_payload is missing or 0.
const (
	DefaultEventPayload = 1024    // EB-21
	DefaultMaxPayload   = 1 << 20 // of message and pubsub (MB-03)
)

// validateLimits checks the options of event and message, which have no others.
func (l *Limits) validateLimits(options map[string]any, maxPayload Range, byDefault int64) error {
	for _, name := range slices.Sorted(maps.Keys(options)) {
		var err error
		if name == "max_bytes" {
			l.MaxBytes, err = integer(name, options[name], Range{0, math.MaxInt64})
		} else {
			err = l.validateLimit(name, options[name], maxPayload)
		}
		if err != nil {
			return err
		}
	}
	l.MaxPayload = cmp.Or(l.MaxPayload, byDefault)
	return nil
}

func (l *Limits) validateLimit(name string, value any, maxPayload Range) (err error) {
	switch name {
	case "max_payload":
		l.MaxPayload, err = integer(name, value, maxPayload)
	case "binary":
		l.Binary = value.(bool)
	case "kafka_limits":
		l.KafkaLimits = value.(bool)
	default:
		err = fmt.Errorf("new: there is no option %q", name)
	}
	return err
}

// identifier validates a name. The rule is says which names are valid without KafkaLimits.
func (l *Limits) identifier(name string, value any, is func(string) bool) (string, error) {
	s, err := text(name, value)
	if l.KafkaLimits {
		is = isKafkaName
	}
	if err == nil && !is(s) {
		err = &InvalidArgument{name, strconv.Quote(s) + " is not a name"}
	}
	return s, err
}

var kafkaName = regexp.MustCompile(`^[A-Za-z0-9._-]{1,249}$`)

// isKafkaName reports whether a name has 1 to 249 bytes of A-Z a-z 0-9 . _ -, and is neither "."
// nor "..".
func isKafkaName(name string) bool {
	return kafkaName.MatchString(name) && name != "." && name != ".."
}

// payload validates a payload. The rule is says which ones are valid without Binary.
func (l *Limits) payload(name string, value any, is func(string, int64) bool) (string, error) {
	s, err := text(name, value)
	valid := is(s, l.MaxPayload)
	if l.Binary {
		valid = int64(len(s)) <= l.MaxPayload
	}
	if err == nil && !valid {
		err = &InvalidArgument{name, fmt.Sprintf("%d bytes are not a payload of at most %d bytes", len(s), l.MaxPayload)}
	}
	return s, err
}

// validateText checks a text that counts towards the limit of the payload.
func (l *Limits) validateText(name string, value any) (string, error) {
	s, err := text(name, value)
	if err == nil && !l.Binary && !utf8.ValidString(s) {
		err = &InvalidArgument{name, "is not UTF-8"}
	}
	return s, err
}

// textValue returns a string as a value of package wire.
func textValue(s string) any {
	if utf8.ValidString(s) {
		return s
	}
	return wire.Bytes(s)
}

// arguments returns the arguments of a call by name, and its parameters in order.
func arguments(system surface.System, op string, args []any) (map[string]any, []surface.Param, error) {
	operation, known := system.Find(op)
	if !known {
		return nil, nil, fmt.Errorf("there is no operation %q", op)
	}
	params := operation.Params
	if len(args) == surface.Required(params) {
		params = params[:len(args)]
	}
	values, err := named(params, args)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", op, err)
	}
	return values, params, nil
}

// named maps the names of parameters to arguments.
func named(params []surface.Param, args []any) (map[string]any, error) {
	if len(args) != len(params) {
		return nil, fmt.Errorf("%d arguments instead of %d", len(args), len(params))
	}
	values := map[string]any{}
	for i, param := range params {
		values[param.Name] = args[i]
	}
	return values, nil
}
