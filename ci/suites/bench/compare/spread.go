package main

import (
	"fmt"
	"slices"
	"strconv"
)

// A spread has the median, the least and the greatest value of some rounds.
type spread struct {
	Median, Least, Greatest float64
}

func spreadOf(figures []float64) spread {
	sorted := slices.Sorted(slices.Values(figures))
	n := len(sorted)
	return spread{(sorted[(n-1)/2] + sorted[n/2]) / 2, sorted[0], sorted[n-1]}
}

func (s spread) String() string {
	if short(s.Least) == short(s.Greatest) {
		return short(s.Median)
	}
	return fmt.Sprintf("%s (%s to %s)", short(s.Median), short(s.Least), short(s.Greatest))
}

// short formats a number with two or three digits.
func short(v float64) string {
	switch {
	case v >= 100:
		return fmt.Sprintf("%.0f", v)
	case v >= 10:
		return fmt.Sprintf("%.1f", v)
	case v >= 0.1 || v <= 0:
		return fmt.Sprintf("%.2f", v)
	case v >= 0.01:
		return fmt.Sprintf("%.3f", v)
	}
	return fmt.Sprintf("%.4f", v)
}

// figure returns what the target of a row is about. With a peer, it is the ratio of the two sides in the same round,
// and for a rate the ratio of the rates.
func (r results) figure(row row) spread {
	ours, peer := r.Figures[row.Ours], r.Figures[row.Peer]
	if peer == nil {
		return spreadOf(ours)
	}
	ratios := make([]float64, min(len(ours), len(peer)))
	for i := range ratios {
		ratios[i] = ours[i] / peer[i]
		if row.Unit == perSecond {
			ratios[i] = 1 / ratios[i]
		}
	}
	return spreadOf(ratios)
}

// met reports whether the median reaches the target, with the digits that a table shows.
func (r results) met(row row) bool {
	median, _ := strconv.ParseFloat(short(r.figure(row).Median), 64)
	return (row.AtMost == 0 || median <= row.AtMost) && (row.AtLeast == 0 || median >= row.AtLeast)
}

func (r row) target() string {
	switch {
	case r.AtMost != 0:
		return "≤ " + fmt.Sprint(r.AtMost)
	case r.AtLeast != 0:
		return "≥ " + fmt.Sprint(r.AtLeast)
	}
	return ""
}
