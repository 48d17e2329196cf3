package state

import (
	"bytes"
	"io"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// ExistingBrokers returns the brokers by name.
func (s *State) ExistingBrokers() map[string]*remote.ExistingBroker {
	found := map[string]*remote.ExistingBroker{}
	for name, m := range s.Machines {
		found[name] = &remote.ExistingBroker{Settings: s.Settings[name], HasTopics: m.HasTopics()}
	}
	return found
}

// importArchive gives the state all brokers of an archive, or none. The data may be malformed.
func (s *State) importArchive(level codec.Level, data []byte) error {
	a, err := s.checkArchive(level, bytes.NewReader(data))
	if err == nil {
		s.addBrokers(a)
	}
	return err
}

// checkArchive reads an archive, and fails unless the state can take all its brokers.
func (s *State) checkArchive(level codec.Level, from io.Reader) (*archive.Archive, error) {
	a, err := archive.Read(from, level)
	if err != nil {
		return nil, refusal(err)
	}
	found := s.ExistingBrokers()
	for _, name := range a.Names() {
		if err := found[name].CheckReplace(name, a.Settings[name]); err != nil {
			return nil, err
		}
		if _, err := a.Check(name); err != nil {
			return nil, refusal(err)
		}
	}
	return a, nil
}

// addBrokers takes a result of checkArchive.
func (s *State) addBrokers(a *archive.Archive) {
	for _, name := range a.Names() { // Check has done the same with state machines of its own
		_ = s.ensureMachine(name, a.Settings[name])
		_ = s.Machines[name].Import(a.Snapshots[name])
	}
}

// refusal returns an error that tells the client that nothing has happened.
func refusal(err error) error {
	return &broker.ArgumentError{Argument: "backup", Reason: "was refused by the cluster: " + err.Error()}
}
