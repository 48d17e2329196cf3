package event

import (
	"maps"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

var sends = []fault{
	{
		What: "The hash of a key ignores the bytes after the last four.",
		Rules: func(r *rules) {
			r.Choose = func(key string, partitions int) int { return correct.Choose(key[:len(key)/4*4], partitions) }
		},
	}, {
		What: "A header replaces an earlier one of the same name.",
		Hears: func(c *call) {
			if options, is := c.Args["options"].(map[string]any); is && options["headers"] != nil {
				seen, options := map[string]bool{}, maps.Clone(options)
				options["headers"] = slices.DeleteFunc(slices.Clone(options["headers"].([]any)), func(header any) bool {
					name := wire.Format(header.([]any)[0])
					defer func() { seen[name] = true }()
					return seen[name]
				})
				c.Args["options"] = options
			}
		},
	},
}
