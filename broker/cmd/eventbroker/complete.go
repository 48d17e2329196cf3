package main

import (
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/event"
)

// complete completes the arguments BROKER, TOPIC and GROUP of the command's Use.
func (a *app) complete(
	cmd *cobra.Command, args []string, prefix string,
) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) == 0 {
		return nil, cobra.ShellCompDirectiveDefault
	}
	use := strings.Fields(cmd.Use)[1:]
	if len(args) < min(len(use), 3) && (len(args) == 1 || strings.Contains(use[2], "GROUP")) {
		return a.completeName(cmd, args, prefix)
	}
	return nil, cobra.ShellCompDirectiveNoFileComp
}

// completeName completes a topic after the argument BROKER, and a group after BROKER and TOPIC.
func (a *app) completeName(
	cmd *cobra.Command, args []string, prefix string,
) (names []cobra.Completion, _ cobra.ShellCompDirective) {
	if len(args) == 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	quiet := *a // a shell cannot show errors here, and the user is waiting
	quiet.err = io.Discard
	quiet.inspects = true
	quiet.timeout = min(a.timeout, 2*time.Second)
	_ = quiet.withBroker(cmd.Context(), args[0], func(b *event.Broker, _ home) error {
		topics, err := b.InspectAll()
		names = topicNames(topics)
		if len(args) > 1 {
			names = groupNames(topics[args[1]])
		}
		return err
	})
	names = slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, prefix) })
	return names, cobra.ShellCompDirectiveNoFileComp
}
