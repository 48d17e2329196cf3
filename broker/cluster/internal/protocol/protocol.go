// Package protocol has what the clients, the replicas and the log of a cluster exchange.
//
// Every request, answer, entry and snapshot begins with its [codec.Level]:
//
//   - A client sends requests of its latest level, and gets answers of the same level.
//   - A replica refuses a request of an unknown level by answering at a lower one, and a request below
//     [codec.OldestClient] with an error.
//   - An entry has requests of one level. Without requests, it has the level of the log, but at least OldestClient.
//   - A replica replays the entries of all earlier levels, and stops at an entry of an unknown level.
//   - A snapshot has the highest level of the entries so far.
//
// So a new replica writes only what the last release can read, until the first new client connects.
package protocol

import (
	"errors"
	"fmt"
	"io"

	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// ErrFormat means that data comes from a version of this library with a newer format.
var ErrFormat = errors.New("unknown format")

// Encode returns the level, followed by the value.
func Encode(level codec.Level, value any) []byte { return level.Append([]byte{byte(level)}, value) }

// Decode returns the level of the data, which must not be above latest. The value shares the data's bytes.
func Decode(latest codec.Level, data []byte, pointer any) (codec.Level, error) {
	if len(data) == 0 {
		return 0, io.ErrUnexpectedEOF
	}
	level := codec.Level(data[0])
	if err := CheckLevel(latest, level); err != nil {
		return 0, err
	}
	return level, level.DecodeShared(data[1:], pointer)
}

// CheckLevel fails with [ErrFormat] unless a version with this latest level knows the found level.
func CheckLevel(latest, found codec.Level) error {
	if codec.First <= found && found <= latest {
		return nil
	}
	return fmt.Errorf("%w: it has level %d, but this version knows only up to level %d; upgrade eventbroker-replica",
		ErrFormat, found, latest)
}
