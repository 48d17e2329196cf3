package state

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/message"
)

// systems has the brokers that a cluster can hold, by name.
var systems = map[string]struct {
	limit      string // name of the first argument of the constructor
	newMachine func(int, broker.Options) (remote.Machine, error)
}{
	"event":   {"capacity_per_partition", private.NewMachine},
	"message": {"max_attempts", message.NewMachine},
}

// admit returns an error unless the client can use the broker that it asks for.
func (s *State) admit(h protocol.Hello) error {
	has, exists := s.Settings[h.System]
	switch wanted := h.Settings.Limits; {
	case !h.Existing:
		return s.ensureMachine(h.System, h.Settings)
	case exists:
		return s.ensureMachine(h.System, remote.Settings{Limit: has.Limit, Limits: broker.Limits{
			MaxPayload:  cmp.Or(wanted.MaxPayload, has.Limits.MaxPayload),
			Binary:      wanted.Binary || has.Limits.Binary,
			KafkaLimits: wanted.KafkaLimits || has.Limits.KafkaLimits,
			MaxBytes:    cmp.Or(wanted.MaxBytes, has.Limits.MaxBytes),
		}})
	}
	return &broker.ArgumentError{Argument: systems[h.System].limit,
		Reason: "is missing, and the cluster has no " + h.System + " broker yet; the first client must give it"}
}

// ensureMachine creates the broker, or checks that it has the wanted settings.
func (s *State) ensureMachine(name string, wanted remote.Settings) error {
	system, known := systems[name]
	if !known {
		return remote.ErrMalformed
	}
	if s.Machines[name] != nil {
		return s.checkSettings(name, wanted)
	}
	m, err := system.newMachine(wanted.Limit, broker.Options(wanted.Limits))
	if paged, ok := m.(remote.Paged); ok && s.Pages != nil {
		err = s.resume(paged, nil)
	}
	if err == nil {
		s.Machines[name] = m
		s.Settings[name] = wanted
	}
	return err
}

// checkSettings returns an error unless the broker has the wanted settings. It accepts each max_bytes that the broker
// has had, because programs pass the first limit, and a client reconnects with the limit in its last welcome (CL-13).
func (s *State) checkSettings(name string, wanted remote.Settings) error {
	has := s.Settings[name]
	if name != "event" || len(s.FormerMaxBytes) == 0 {
		return compareSettings(wanted, has, systems[name].limit)
	}
	given := wanted.Limits.MaxBytes
	wanted.Limits.MaxBytes = has.Limits.MaxBytes
	err := compareSettings(wanted, has, systems[name].limit)
	if err != nil || given == has.Limits.MaxBytes || slices.Contains(s.FormerMaxBytes, given) {
		return err
	}
	return &broker.ArgumentError{
		Argument: "max_bytes",
		Reason: fmt.Sprintf("is %d, but the broker in the cluster was created with %d, and has %d now",
			given, s.FormerMaxBytes[0], has.Limits.MaxBytes),
	}
}

// updateMaxBytes updates the settings if a call has changed the broker's limit.
func (s *State) updateMaxBytes(name string) {
	has := s.Settings[name]
	m, isResizable := s.Machines[name].(remote.Resizable)
	if !isResizable || (m.MaxBytes() == has.Limits.MaxBytes && len(m.PossibleMaxBytes()) == 0) {
		return
	}
	for _, limit := range append([]int64{has.Limits.MaxBytes}, m.PossibleMaxBytes()...) {
		if !slices.Contains(s.FormerMaxBytes, limit) {
			s.FormerMaxBytes = append(s.FormerMaxBytes, limit)
		}
	}
	has.Limits.MaxBytes = m.MaxBytes()
	s.Settings[name] = has
}

// compareSettings returns an error for the first difference.
func compareSettings(wanted, has remote.Settings, limit string) error {
	for _, a := range []struct {
		name        string
		wanted, has any
	}{
		{limit, wanted.Limit, has.Limit},
		{"max_payload", wanted.Limits.MaxPayload, has.Limits.MaxPayload},
		{"binary", wanted.Limits.Binary, has.Limits.Binary},
		{"kafka_limits", wanted.Limits.KafkaLimits, has.Limits.KafkaLimits},
		{"max_bytes", wanted.Limits.MaxBytes, has.Limits.MaxBytes},
	} {
		if a.wanted != a.has {
			return &broker.ArgumentError{
				Argument: a.name,
				Reason:   fmt.Sprintf("is %v, but the broker in the cluster was created with %v", a.wanted, a.has),
			}
		}
	}
	return nil
}

// CompareLimits returns an error for the first difference.
func CompareLimits(wanted, has broker.Limits) error {
	return compareSettings(remote.Settings{Limits: wanted}, remote.Settings{Limits: has}, "")
}

// CheckArguments returns an error unless a broker can be created with these arguments.
func CheckArguments(system string, limit int, o broker.Options) error {
	_, err := systems[system].newMachine(limit, o)
	return err
}
