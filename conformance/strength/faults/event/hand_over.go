package event

// Partitions that move between members with rules.
var handOvers = []fault{
	{
		What: "A record of poll is handed over.",
		Rules: func(r *rules) {
			r.GoesOn = func(g *group, c cursor, owner string) bool {
				c.Delivery = c.InFlight + 1
				return correct.GoesOn(g, c, owner)
			}
		},
	}, {
		What: "A hand-over goes on when the member that took the record leaves.",
		Rules: func(r *rules) {
			r.GoesOn = func(g *group, c cursor, owner string) bool {
				return (c.Previous != "" && c.Owner == owner) || correct.GoesOn(g, c, owner)
			}
		},
	}, {
		What: "A hand-over goes on when the partition moves to a member without rules.",
		Rules: func(r *rules) {
			r.GoesOn = func(g *group, c cursor, owner string) bool {
				return g.HasRules(c.Previous) || correct.GoesOn(g, c, owner)
			}
		},
	}, {
		What: "A delivery ends when its partition moves back.",
		Rules: func(r *rules) {
			r.GoesOn = func(g *group, c cursor, owner string) bool { return c.Previous != owner && correct.GoesOn(g, c, owner) }
		},
	}, {
		What: "The rule of the new owner limits a hand-over.",
		Rules: func(r *rules) {
			r.Deadline = func(g *group, c cursor) int64 {
				c.Previous = c.Owner
				return correct.Deadline(g, c)
			}
		},
	}, {
		What: "The new owner can settle a record that is handed over.",
		Rules: func(r *rules) {
			r.MaySettle = func(c cursor, member string, delivery int64) bool {
				return (c.Owner == member && c.Delivery == delivery) || correct.MaySettle(c, member, delivery)
			}
		},
	},
}
