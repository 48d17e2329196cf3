package event

import (
	"iter"

	"github.com/eventbroker/eventbroker/broker"
)

// MaxPage is the largest maxRecords of [Broker.Pending], [Broker.Peek] and [Broker.FailuresAfter].
const MaxPage = 1000

// pageBytes is the size of records with which a list of these calls ends.
const pageBytes = 4 << 20

func checkPage(maxRecords int) error { return broker.CheckRange("max_records", maxRecords, 1, MaxPage) }

// page returns the first items, up to the limit or pageBytes. It asks for no further item.
func page[Item any](items iter.Seq[Item], limit int, recordOf func(*Item) *ConsumerRecord) (list []Item) {
	size := 0
	for item := range items {
		list = append(list, item)
		if size += letterSize(recordOf(&list[len(list)-1])); len(list) == limit || size >= pageBytes {
			break
		}
	}
	return list
}
