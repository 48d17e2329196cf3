package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

// targets is the content of targets.yaml: what to compare, and which ratios to reach.
type targets struct {
	Groups []group `yaml:"groups"`
	Growth []curve `yaml:"growth"`
}

type group struct {
	Name  string `yaml:"name"` // for --only
	Title string `yaml:"title"`
	Rows  []row  `yaml:"rows"`
}

// A row is a comparison, or a result without another side.
type row struct {
	What    string  `yaml:"what"`
	Readme  string  `yaml:"readme"` // in place of what, for the few rows that the README shows
	Ours    side    `yaml:"ours"`
	Peer    side    `yaml:"peer"`
	Against string  `yaml:"against"`
	Unit    string  `yaml:"unit"` // nanoseconds if it is missing
	Rate    string  `yaml:"rate"` // what to count, if results are shown per second
	AtMost  float64 `yaml:"at_most"`
	AtLeast float64 `yaml:"at_least"`
	Reason  string  `yaml:"reason"`
	Once    bool    `yaml:"once"` // only the first round measures it
}

// A curve has the cost of a side at several points.
type curve struct {
	What   string `yaml:"what"`
	Side   side   `yaml:"side"`
	Points []int  `yaml:"points"`
}

// at returns the side for a point.
func (c curve) at(point int) side { return side(fmt.Sprintf("%s=%d", c.Side, point)) }

// growthName selects the curves with --only.
const growthName = "growth"

func readTargets(path string) (targets, error) {
	var t targets
	data, err := os.ReadFile(path)
	if err != nil {
		return t, err
	}
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	decoder.KnownFields(true)
	if err := decoder.Decode(&t); err != nil {
		return t, fmt.Errorf("%s: %w", path, err)
	}
	for _, g := range t.Groups {
		for _, r := range g.Rows {
			if err := r.check(); err != nil {
				return t, fmt.Errorf("%s: %s: %s: %w", path, g.Name, r.What, err)
			}
		}
	}
	return t, nil
}

func (r row) check() error {
	switch {
	case r.Ours == "":
		return errors.New("has no side ours")
	case r.Peer == "" && r.Unit == "":
		return errors.New("has neither a peer nor a unit")
	case r.Peer != "" && r.Against == "":
		return errors.New("does not say what the peer is: against")
	case r.AtMost != 0 && r.AtLeast != 0:
		return errors.New("has two targets")
	}
	return nil
}

// isOnce reports whether the rounds after the first would measure nothing.
func (t targets) isOnce() bool {
	return t.Growth == nil && !slices.ContainsFunc(t.Groups, func(g group) bool {
		return slices.ContainsFunc(g.Rows, func(r row) bool { return !r.Once })
	})
}

// only keeps the group with this name, or the curves.
func (t targets) only(name string) (targets, error) {
	if name == "" {
		return t, nil
	}
	names := []string{growthName}
	for _, g := range t.Groups {
		if g.Name == name {
			return targets{Groups: []group{g}}, nil
		}
		names = append(names, g.Name)
	}
	if name == growthName {
		return targets{Growth: t.Growth}, nil
	}
	return t, fmt.Errorf("--only: there is no group %q; there are %s", name, strings.Join(names, ", "))
}
