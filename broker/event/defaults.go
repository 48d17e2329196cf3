package event

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/service"
)

// This file says what an omitted option means, for every language. A broker from eventbroker.At has the defaults that
// suit production. The other constructors keep their released defaults.

const (
	productionRetryFor   = time.Hour
	productionMaxBackoff = time.Minute
)

// fillRetries sets the options about retries that the caller has omitted.
func (b *Broker) fillRetries(o *service.Options) {
	if o.OmitsMaxAttempts && b.hasProductionDefaults {
		o.RetryFor = cmp.Or(o.RetryFor, productionRetryFor)
	}
	if o.OmitsMaxAttempts && o.RetryFor != 0 {
		o.MaxAttempts = 0
	}
	if b.hasProductionDefaults {
		o.MaxBackoff = cmp.Or(o.MaxBackoff, max(productionMaxBackoff, o.Backoff))
		o.Jitter = o.Jitter || !o.NoJitter
	}
}

// takesOrderOfGroup reports whether a call with this order accepts a group of either order.
func (b *Broker) takesOrderOfGroup(given Order) bool { return b.hasProductionDefaults && given == "" }

// orderOfNewGroup returns the order with which a call creates a group. The empty order means [ByPartition].
func (b *Broker) orderOfNewGroup(given Order) Order {
	if b.takesOrderOfGroup(given) {
		return ByKey
	}
	return given
}

// hasOtherOrder reports whether a call with a valid order has failed because the group has the other order.
func hasOtherOrder(err error) bool {
	wrong, isWrong := errors.AsType[*broker.ArgumentError](err)
	return isWrong && wrong.Argument == "order"
}

// explainOrder adds a hint to the error of a call whose omitted order has meant [ByPartition].
func explainOrder(given Order, err error) error {
	if given == "" && hasOtherOrder(err) {
		return fmt.Errorf("%w; pass that order, or open the broker with at", err)
	}
	return err
}

// explainJoin adds a hint to the error of a join without rules, whose caller cannot pass an order.
func explainJoin(err error) error {
	if hasOtherOrder(err) {
		return fmt.Errorf("%w; join needs order by partition, so use serve or consume, "+
			"or join a new group that create does not name", err)
	}
	return err
}
