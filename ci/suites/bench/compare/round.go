package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"
)

// results has the measurements of a run.
type results struct {
	Command string             `json:"command"`
	Commit  string             `json:"commit"`
	Date    string             `json:"date"`
	Against string             `json:"against,omitempty"`
	Machine machine            `json:"machine"`
	Rounds  int                `json:"rounds"`
	Scale   float64            `json:"scale"`   // multiplies the durations and the numbers of records
	Figures map[side][]float64 `json:"figures"` // maps a side to its figure in each round
}

// An experiment runs once in a round, so all tables show the same figures of it.
type experiment struct {
	name    string
	figures []string
	rounds  int
}

// plan returns the experiments in the order in which the tables first need them. So the two sides of a ratio
// mostly run one right after the other.
func plan(tables []table, rounds int) (experiments []experiment) {
	for _, t := range tables {
		for _, s := range t.sides() {
			name, figure := s.split()
			i := slices.IndexFunc(experiments, func(e experiment) bool { return e.name == name })
			if i < 0 {
				i, experiments = len(experiments), append(experiments, experiment{name: name})
			}
			e := &experiments[i]
			e.rounds = max(e.rounds, min(rounds, cmp.Or(t.Rounds, rounds)))
			if !slices.Contains(e.figures, figure) {
				e.figures = append(e.figures, figure)
			}
		}
	}
	return experiments
}

// measure runs the rounds, and saves the figures after each. Every other round runs backwards, because the machine
// may become slower.
func (r *results) measure(ctx context.Context, experiments []experiment, progress io.Writer) error {
	r.Figures = map[side][]float64{}
	experiments = slices.Clone(experiments)
	for round := range r.Rounds {
		began := time.Now()
		for _, e := range experiments {
			if round >= e.rounds {
				continue
			}
			figures, err := e.run(ctx, r.Scale)
			if err != nil {
				return fmt.Errorf("%s: %w", e.name, err)
			}
			for _, name := range e.figures {
				s := side(e.name + arrow + name)
				figure, found := figures[name]
				if !found {
					return fmt.Errorf("%s: there is no such figure", s)
				}
				r.Figures[s] = append(r.Figures[s], figure)
			}
		}
		if err := r.save(round + 1); err != nil {
			return err
		}
		fmt.Fprintf(progress, "round %d of %d took %.0f s\n", round+1, r.Rounds, time.Since(began).Seconds())
		slices.Reverse(experiments)
	}
	return nil
}
