package base

import "github.com/eventbroker/eventbroker/broker"

// The limit of a batch in bytes (EX-65) is checked before a call is stored, and never by a state machine, because the
// stored calls of earlier releases may be larger.

// CheckRecordBytes returns an error if the records of SendMany count as more than [MaxBatchBytes].
func CheckRecordBytes(limits *broker.Limits, records []ProducerRecord) error {
	return checkBatchBytes(limits, "records", len(records), func(i int) int {
		r := &records[i]
		return len(r.Payload) + AttributesSize(r.Key, r.Headers) - minAttributes + IDSize(r.ID)
	})
}

// CheckMessageBytes is [CheckRecordBytes] for PublishMany. sizeOf returns the length of a payload.
func CheckMessageBytes(limits *broker.Limits, count int, sizeOf func(index int) int) error {
	return checkBatchBytes(limits, "messages", count, sizeOf)
}

// checkBatchBytes reads no text. It stops at an item that is too long by itself, because that has a better error.
func checkBatchBytes(limits *broker.Limits, argument string, count int, sizeOf func(index int) int) error {
	if int64(count)*int64(limits.MaxPayload) <= MaxBatchBytes {
		return nil
	}
	total := 0
	for i := range count {
		size := sizeOf(i)
		if size > limits.MaxPayload {
			return nil
		}
		if total += size; total > MaxBatchBytes {
			return Invalid(argument, "have more than %d bytes (%d MiB), which is the limit of a batch; split the batch",
				MaxBatchBytes, MaxBatchBytes>>20)
		}
	}
	return nil
}
