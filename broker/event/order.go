package event

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/eventbroker/eventbroker/broker"
)

// An Order says which records a group handles one after the other. The call that creates the group fixes
// it. The zero value means [ByPartition].
type Order string

// The orders.
const (
	// ByPartition gives each partition to one member, which handles the partition's records one at a time.
	ByPartition Order = "partition"
	// ByKey lets any member take any record, but only one of each key at a time, in order. Records without
	// a key have no order. A record that fails holds back only its key.
	ByKey Order = "key"
)

func (o Order) check() error {
	if o == "" || o == ByPartition || o == ByKey {
		return nil
	}
	return &broker.ArgumentError{Argument: "order", Reason: fmt.Sprintf("%.64q is not partition or key", string(o))}
}

func (g *group) order() Order {
	if g.keyed != nil {
		return ByKey
	}
	return ByPartition
}

// groupWith returns the group of this name, which it adds if necessary. It fails if the group has another order (EX-22).
func (t *topicState) groupWith(name string, order Order) (*group, error) {
	g := t.groups[name]
	if g == nil {
		if g = t.addGroup(name); order == ByKey {
			g.addWindows()
		}
	}
	if order = cmp.Or(order, ByPartition); order == g.order() {
		return g, nil
	}
	return nil, &broker.ArgumentError{Argument: "order", Reason: fmt.Sprintf("is %q, but the group %s has the order %q",
		order, strconv.Quote(name), g.order())}
}
