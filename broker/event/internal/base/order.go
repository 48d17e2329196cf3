package base

// An Order says which records a group handles one after the other. The zero value means [ByPartition].
type Order string

// A Start says where a group reads on; package event explains it.
type Start int64

// A GroupOption is an [Order] or a [Start].
type GroupOption interface{ isGroupOption() }

func (Order) isGroupOption() {}
func (Start) isGroupOption() {}

// The orders; package event explains them.
const (
	ByPartition Order = "partition"
	ByKey       Order = "key"
)

// CheckOrder validates an order.
func CheckOrder(o Order) error {
	if o == "" || o == ByPartition || o == ByKey {
		return nil
	}
	return Invalid("order", "%.64q is not partition or key", string(o))
}
