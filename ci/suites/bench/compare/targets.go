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

// targets is the content of targets.yaml, which explains the fields.
type targets struct {
	Tables []table `yaml:"tables"`
}

type table struct {
	Name    string   `yaml:"name"`
	Page    string   `yaml:"page"`
	Group   string   `yaml:"group"`
	Rounds  int      `yaml:"rounds"`
	Columns []column `yaml:"columns"`
	Rows    []row    `yaml:"rows"`
}

type column struct {
	Title string `yaml:"title"`
	Side  side   `yaml:"side"`
	Unit  string `yaml:"unit"`
}

// of returns the side of the column's cell in a row.
func (c column) of(r row) side { return side(strings.ReplaceAll(string(c.Side), "{}", string(r.Ours))) }

type row struct {
	What    string  `yaml:"what"`
	Ours    side    `yaml:"ours"`
	Peer    side    `yaml:"peer"`
	Against string  `yaml:"against"`
	Unit    string  `yaml:"unit"`
	AtMost  float64 `yaml:"at_most"`
	AtLeast float64 `yaml:"at_least"`
	Reason  string  `yaml:"reason"`
}

// names returns the values of --only that choose the table.
func (t table) names() []string {
	if t.Page != "" && t.Group != sizeGroup {
		return []string{t.Group, t.Name, allPages}
	}
	return []string{t.Group, t.Name}
}

// sides returns what the table needs, row by row.
func (t table) sides() (sides []side) {
	for _, r := range t.Rows {
		sides = append(sides, t.sidesOf(r)...)
	}
	return sides
}

func (t table) sidesOf(r row) (sides []side) {
	for _, c := range t.Columns {
		sides = append(sides, c.of(r))
	}
	if t.Columns == nil {
		sides = append(sides, r.Ours)
	}
	if r.Peer != "" {
		sides = append(sides, r.Peer)
	}
	return sides
}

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
	for _, table := range t.Tables {
		for _, r := range table.Rows {
			if err := table.check(r); err != nil {
				return t, fmt.Errorf("%s: %s: %s: %w", path, table.Name, r.What, err)
			}
		}
	}
	return t, nil
}

func (t table) check(r row) error {
	switch {
	case slices.ContainsFunc(t.sidesOf(r), func(s side) bool { _, figure := s.split(); return figure == "" }):
		return errors.New("has a side that is not EXPERIMENT -> FIGURE")
	case r.Peer != "" && r.Against == "" && t.Name != againstTable:
		return errors.New("does not say what the peer is: against")
	case r.AtMost != 0 && r.AtLeast != 0:
		return errors.New("has two targets")
	case t.Columns != nil && (r.Peer != "" || r.target() != ""):
		return errors.New("has a peer or a target, but its table has columns")
	}
	return nil
}

// chooses reports whether the options choose the table.
func (o options) chooses(t table) bool {
	switch {
	case t.Name == againstTable:
		return o.against != ""
	case o.only != "":
		return slices.Contains(t.names(), o.only)
	case o.against != "":
		return false
	}
	return t.Group != sizeGroup || o.smoke
}

// selected returns the tables and rows that the options choose.
func (t targets) selected(o options) (targets, error) {
	var chosen targets
	var names []string
	for _, table := range t.Tables {
		names = append(names, table.names()...)
		if !o.chooses(table) {
			continue
		}
		var rows []row
		for _, r := range table.Rows {
			isJava := slices.ContainsFunc(table.sidesOf(r), func(s side) bool { return needsJava(string(s)) })
			if !strings.Contains(r.What, o.match) || (o.noJava && isJava) {
				continue
			}
			if table.Name == againstTable {
				r.Against = o.against
			}
			rows = append(rows, r)
		}
		if table.Rows = rows; rows != nil {
			chosen.Tables = append(chosen.Tables, table)
		}
	}
	if o.only != "" && !slices.Contains(names, o.only) {
		slices.Sort(names)
		return t, fmt.Errorf("--only: there is no group or table %q; there are %s", o.only, strings.Join(slices.Compact(names), ", "))
	}
	if chosen.Tables == nil {
		return t, fmt.Errorf("--match: no row that can run here contains %q", o.match)
	}
	return chosen, nil
}

func needsJava(experiment string) bool { return strings.Contains(experiment, "java ") }
