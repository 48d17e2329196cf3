package main

import (
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
)

// changeFlags adds the flags, and returns a function for their values.
func changeFlags(cmd *cobra.Command) func() transfer.Changes {
	flags := cmd.Flags()
	flags.SortFlags = false
	all := transfer.Changes{
		Capacity:    flags.Int("capacity", 0, "each partition holds `N` records"),
		MaxBytes:    flags.Int64("max-bytes", 0, "`BYTES` of all records; 0 is no limit"),
		MaxPayload:  flags.Int("max-payload", 0, "`BYTES` of a record"),
		Binary:      flags.Bool("binary", false, "allow payloads that are not UTF-8"),
		KafkaLimits: flags.Bool("kafka-limits", false, "allow long names, and a capacity above 1,000"),
	}
	partitions := partitionsFlag{}
	flags.Var(partitions, "partitions", "give a topic other partitions: `TOPIC=N`, or N for the only topic; repeatable")
	withoutMessages := flags.Bool("without-messages", false, "leave out the message broker of a cluster")
	return func() transfer.Changes {
		return transfer.Changes{
			Capacity:        ifGiven(cmd, "capacity", all.Capacity),
			MaxBytes:        ifGiven(cmd, "max-bytes", all.MaxBytes),
			MaxPayload:      ifGiven(cmd, "max-payload", all.MaxPayload),
			Binary:          ifGiven(cmd, "binary", all.Binary),
			KafkaLimits:     ifGiven(cmd, "kafka-limits", all.KafkaLimits),
			WithoutMessages: *withoutMessages,
			Partitions:      ifGiven(cmd, "partitions", new(transfer.Partitions(partitions))),
		}
	}
}

func ifGiven[T any](cmd *cobra.Command, flag string, value *T) *T {
	if cmd.Flags().Changed(flag) {
		return value
	}
	return nil
}

// A partitionsFlag collects the values of --partitions.
type partitionsFlag transfer.Partitions

func (f partitionsFlag) Set(text string) error {
	topic, number, hasTopic := strings.Cut(text, "=")
	if !hasTopic {
		topic, number = "", text
	}
	n, err := cmdline.Number(number)
	lacksName := hasTopic && topic == ""
	if err != nil || n != int64(int(n)) || lacksName {
		return errors.New("must look like orders=12; repeat the flag for each topic")
	}
	if _, isRepeated := f[topic]; isRepeated {
		return errors.New("names a topic that has a number already")
	}
	f[topic] = int(n)
	return nil
}

func (partitionsFlag) String() string { return "" }

func (partitionsFlag) Type() string { return "partitionsArray" }

// flagNames replaces the names of options in the errors of a target.
var flagNames = strings.NewReplacer(
	"capacity_per_partition", "--capacity",
	"the option max_payload", "--max-payload",
	"max_payload", "--max-payload",
	"the option kafka_limits", "--kafka-limits",
	"kafka_limits", "--kafka-limits",
	"the option binary", "--binary",
	"max_bytes", "--max-bytes",
	"argument: partitions:", "argument: --partitions:",
	"without_messages", "--without-messages",
)
