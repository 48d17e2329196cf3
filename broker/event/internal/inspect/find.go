package inspect

import (
	"errors"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
)

// Find returns what has become of the record with this id (EX-55).
func Find(b *core.Broker, topic, id string) (base.RecordStatus, error) {
	return base.RecordStatus{}, errors.ErrUnsupported
}
