package machine

import "github.com/eventbroker/eventbroker/broker/event/internal/core"

// CheckInvariants checks the broker of a result of New or NewFile.
func CheckInvariants(m any) error { return CoreOf(m).Broker.CheckInvariants() }

// CoreOf returns the core of a result of New or NewFile.
func CoreOf(m any) *core.Replicated {
	if file, ok := m.(*fileMachine); ok {
		return file.core
	}
	return m.(*stateMachine).core
}
