package broker

import (
	"cmp"
	"strconv"
	"unicode/utf8"
)

// Limits of names and payloads.
const (
	MaxIdentifier     = 64      // maximum length of a name in bytes
	MaxKafkaName      = 249     // maximum length of a name with the option KafkaLimits
	DefaultMaxPayload = 1 << 10 // default of the option MaxPayload of event.New, in bytes
	MaxMaxPayload     = 1 << 20 // maximum of the option MaxPayload
	RecordBytes       = 32      // what the option MaxBytes counts for a record beside its content
)

// Options are the limits of a broker. The zero value has the defaults of the event broker's constructor.
// eventbroker.At, the message broker and pub-sub have their own options, with higher defaults.
type Options struct {
	// MaxPayload is the maximum length of a payload in bytes, from 1 through
	// 1,048,576. The default, 0, means 1,024.
	MaxPayload int
	// Binary allows payloads of any bytes. By default they must be valid UTF-8, so that
	// programs in every language can read them as text.
	Binary bool
	// KafkaLimits allows the names that Kafka allows for topics: 1 to 249 characters out of
	// A-Z a-z 0-9 . _ and -, but not "." and "..". By default, names have 1 to 64 characters
	// and no dot. In the event broker it also allows partitions with up to 2,147,483,647
	// records instead of 1,000.
	KafkaLimits bool
	// MaxBytes makes an event broker or a message broker full while it stores at least this many bytes. Each
	// record and each dead letter counts its payload, its attributes and [RecordBytes]. All topics of an
	// event broker then share one lock. The default, 0, means no limit.
	MaxBytes int64 `level:"3"`
}

// Widened returns the options with the names of Kafka, and with the largest payload as the default. The message broker
// and pub-sub always have these limits.
func (o Options) Widened() Options {
	o.MaxPayload = cmp.Or(o.MaxPayload, MaxMaxPayload)
	o.KafkaLimits = true
	return o
}

// Limits validate names and payloads for a broker. Create them with [NewLimits].
type Limits Options

// NewLimits returns the limits that the options choose, or an [*ArgumentError] if an option is
// out of range.
func NewLimits(o Options) (Limits, error) {
	err := CheckRange("max_payload", o.MaxPayload, 0, MaxMaxPayload)
	if err == nil && o.MaxBytes < 0 {
		err = &ArgumentError{"max_bytes", strconv.FormatInt(o.MaxBytes, 10) + " is negative"}
	}
	o.MaxPayload = cmp.Or(o.MaxPayload, DefaultMaxPayload)
	return Limits(o), err
}

// CheckName returns an [*ArgumentError] if value cannot be the name of a topic, group, member
// or subscription.
func (l *Limits) CheckName(argument, value string) error {
	most := MaxIdentifier
	if l.KafkaLimits {
		most = MaxKafkaName
	}
	switch {
	case value == "":
		return &ArgumentError{argument, "is empty; a name has 1 to " + strconv.Itoa(most) + " bytes"}
	case len(value) > most:
		reason := "is " + strconv.Itoa(len(value)) + " bytes long; a name has 1 to " + strconv.Itoa(most) + " bytes"
		if len(value) <= MaxKafkaName {
			reason += ", or up to " + strconv.Itoa(MaxKafkaName) + " with the option kafka_limits"
		}
		return &ArgumentError{argument, reason}
	}
	for i := range len(value) {
		if !isNameByte(value[i]) && (value[i] != '.' || !l.KafkaLimits) {
			return l.characterError(argument, value, i)
		}
	}
	if value == "." || value == ".." {
		return &ArgumentError{argument, strconv.Quote(value) + " is not a name"}
	}
	return nil
}

func (l *Limits) characterError(argument, value string, i int) error {
	allowed := "A-Z a-z 0-9 _ -"
	if l.KafkaLimits {
		allowed += " ."
	} else if value[i] == '.' {
		allowed += ", and with the option kafka_limits also of dots"
	}
	return &ArgumentError{argument, strconv.QuoteToASCII(value) + " has a wrong character at byte " + strconv.Itoa(i) +
		"; a name is made of " + allowed}
}

func isNameByte(c byte) bool {
	switch {
	case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9':
		return true
	}
	return c == '_' || c == '-'
}

// CheckPayload returns an [*ArgumentError] if value is longer than MaxPayload, or not valid
// UTF-8 without the option Binary.
func (l *Limits) CheckPayload(value string) error {
	if len(value) > l.MaxPayload {
		return l.payloadError(value)
	}
	if l.Binary || isASCII(value) || utf8.ValidString(value) {
		return nil
	}
	return l.payloadError(value)
}

func (l *Limits) payloadError(value string) error {
	if len(value) > l.MaxPayload {
		return &ArgumentError{"payload",
			"is " + strconv.Itoa(len(value)) + " bytes long, but the option max_payload is " +
				strconv.Itoa(l.MaxPayload)}
	}
	return l.CheckText("payload", value)
}

// CheckText returns an [*ArgumentError] if value is not valid UTF-8, unless the option Binary
// allows that.
func (l *Limits) CheckText(argument, value string) error {
	if l.Binary || utf8.ValidString(value) {
		return nil
	}
	return &ArgumentError{argument, notUTF8(value) + "; the option binary allows any bytes"}
}

// CheckUTF8 returns an [*ArgumentError] if value is not valid UTF-8.
func CheckUTF8(argument, value string) error {
	if utf8.ValidString(value) {
		return nil
	}
	return &ArgumentError{argument, notUTF8(value)}
}

func notUTF8(value string) string {
	return "is not valid UTF-8 at byte " + strconv.Itoa(validPrefix(value))
}

// validPrefix returns the length of the longest prefix that is valid UTF-8.
func validPrefix(s string) int {
	for i := 0; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		if r == utf8.RuneError && size <= 1 {
			return i
		}
		i += size
	}
	return len(s)
}

// CheckRange returns an [*ArgumentError] unless value is from low through high.
func CheckRange(argument string, value, low, high int) error {
	if low <= value && value <= high {
		return nil
	}
	return rangeError(argument, value, low, high) // a separate function, so that this one is inlined
}

func rangeError(argument string, value, low, high int) error {
	return &ArgumentError{argument,
		strconv.Itoa(value) + " is outside " + strconv.Itoa(low) + " through " + strconv.Itoa(high)}
}

// CheckCount returns an [*ArgumentError] if the number of elements of a list is
// greater than the limit most.
func CheckCount(argument string, elements, most int) error {
	if elements <= most {
		return nil
	}
	return &ArgumentError{argument,
		"has " + strconv.Itoa(elements) + " elements; at most " + strconv.Itoa(most) + " are allowed"}
}

// CheckOffset returns an [*ArgumentError] if the offset is negative.
func CheckOffset(value int64) error {
	if value >= 0 {
		return nil
	}
	return NegativeOffset(value)
}

// NegativeOffset returns the [*ArgumentError] for a negative offset.
func NegativeOffset(value int64) error {
	return &ArgumentError{"offset", strconv.FormatInt(value, 10) + " is negative"}
}
