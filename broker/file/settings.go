package file

import (
	"cmp"
	"fmt"
	"log/slog"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// DefaultCapacity is the default of [Options.Capacity].
const DefaultCapacity = 1_000_000

// settings are the options that a file keeps.
type settings struct {
	Capacity int
	Limits   broker.Limits
}

// applyTo returns the settings with the values that the options set.
func (o *Options) applyTo(s settings) settings {
	l := &s.Limits
	return settings{cmp.Or(o.Capacity, s.Capacity), broker.Limits{
		MaxPayload:  cmp.Or(o.MaxPayload, l.MaxPayload),
		Binary:      *cmp.Or(o.Binary, &l.Binary),
		KafkaLimits: *cmp.Or(o.KafkaLimits, &l.KafkaLimits),
		MaxBytes:    cmp.Or(o.MaxBytes, l.MaxBytes),
	}}
}

// newSettings returns the settings of a new file.
func (o *Options) newSettings() settings {
	defaults := settings{DefaultCapacity, broker.Limits{MaxPayload: broker.MaxMaxPayload, KafkaLimits: true}}
	if o.KafkaLimits != nil && !*o.KafkaLimits {
		defaults.Capacity = event.MaxCapacity
	}
	return o.applyTo(defaults)
}

// withDefaults sets the options that the file does not keep.
func (o *Options) withDefaults() Options {
	complete := *o
	complete.Timeout = cmp.Or(o.Timeout, defaultTimeout)
	complete.Logger = cmp.Or(o.Logger, slog.Default())
	return complete
}

func (o *Options) check() error {
	if o.Timeout < 0 || o.Timeout > event.MaxWait {
		return &broker.ArgumentError{Argument: "timeout", Reason: o.Timeout.String() + " is outside 0 through 24 hours"}
	}
	if err := remote.CheckSync(o.Sync, o.NoSync); err != nil {
		return err
	}
	s := o.newSettings()
	_, err := event.New(s.Capacity, broker.Options(s.Limits))
	return err
}

func limitOf(bytes int64) any {
	if bytes == 0 {
		return "no limit"
	}
	return bytes
}

// match returns an error for the first option that differs from the settings of the file.
func (o *Options) match(has settings, path string) error {
	wanted := o.applyTo(has)
	for _, a := range []struct {
		name        string
		wanted, has any
	}{
		{"capacity_per_partition", wanted.Capacity, has.Capacity},
		{"max_payload", wanted.Limits.MaxPayload, has.Limits.MaxPayload},
		{"binary", wanted.Limits.Binary, has.Limits.Binary},
		{"kafka_limits", wanted.Limits.KafkaLimits, has.Limits.KafkaLimits},
		{"max_bytes", limitOf(wanted.Limits.MaxBytes), limitOf(has.Limits.MaxBytes)},
	} {
		if a.wanted != a.has {
			return &broker.ArgumentError{
				Argument: a.name,
				Reason:   fmt.Sprintf("is %v, but the file %q was created with %v", a.wanted, path, a.has),
			}
		}
	}
	return nil
}
