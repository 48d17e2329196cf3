package message

import (
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/model"
	"github.com/eventbroker/eventbroker/conformance/strength/faults"
)

var deadLetters = []fault{
	{
		What: "A second nack adds the dead letter again.",
		Core: true,
		Around: after(func(_ *model.Message, g *group, c call, result any) any {
			if n := len(g.DeadLetters); result == false && n > 0 && g.DeadLetters[n-1].Offset == c.Number("offset") {
				g.DeadLetters = append(g.DeadLetters, g.DeadLetters[n-1])
			}
			return result
		}, "nack"),
	}, {
		What: "All groups of a topic have the same dead letters.",
		Core: true,
		Around: after(func(m *model.Message, mine *group, c call, result any) any {
			letters := result.([]any)
			for name, other := range m.Topics[c.Text("topic")].Groups {
				if other != mine {
					more, _ := faults.Do(m, c.With("group", name))
					letters = append(letters, more.([]any)...)
				}
			}
			return letters
		}, "dead_letters"),
	}, {
		What: "dead_letters returns the newest first.",
		Core: true,
		Around: faults.After(func(_ *model.Message, _ call, result any) any {
			slices.Reverse(result.([]any))
			return result
		}, "dead_letters"),
	}, {
		What: "The offset of a dead letter is its place in the list.",
		Core: true,
		Around: faults.After(func(_ *model.Message, _ call, result any) any {
			for i, letter := range result.([]any) {
				letter.(map[string]any)["offset"] = int64(i)
			}
			return result
		}, "dead_letters"),
	}, {
		What: "dead_letters removes the dead letters.",
		Core: true,
		Around: after(func(_ *model.Message, g *group, _ call, result any) any {
			g.DeadLetters = nil
			return result
		}, "dead_letters"),
	}, {
		What: "dead_letters ends the delivery.",
		Core: true,
		Around: after(func(_ *model.Message, g *group, _ call, result any) any {
			g.InFlight = false
			return result
		}, "dead_letters"),
	}, {
		What: "dead_letters begins a delivery.",
		Core: true,
		Around: faults.After(func(m *model.Message, c call, result any) any {
			_, _ = m.Call("poll", []any{c.Args["topic"], c.Args["group"]})
			return result
		}, "dead_letters"),
	},
}
