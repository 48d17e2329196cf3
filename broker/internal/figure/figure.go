// Package figure writes numbers for people.
package figure

import (
	"fmt"
	"strconv"
	"time"
)

// Count returns for example "1 record" or "12,000 records".
func Count[N int | int64](n N, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return Number(n) + " " + noun
}

// Size returns bytes roughly, for example "950 bytes", "1.5 MB" or "120 GB".
func Size(bytes int64) string {
	const step = 1000
	if bytes < step {
		return Count(bytes, "byte")
	}
	size := float64(bytes) / step
	units := []string{"kB", "MB", "GB", "TB"}
	for size >= step-0.5 && len(units) > 1 {
		size /= step
		units = units[1:]
	}
	decimals := 0
	if size < 9.95 {
		decimals = 1
	}
	return strconv.FormatFloat(size, 'f', decimals, 64) + " " + units[0]
}

// Number returns for example "12,000". n must not be negative.
func Number[N int | int64](n N) string {
	const group = 3
	digits := strconv.FormatInt(int64(n), 10)
	for i := len(digits) - group; i > 0; i -= group {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

// Age returns a duration in the largest unit of which it has at least two, such as "90 s" or "3 min". A negative
// duration is "0 s"; it can occur because clocks differ.
func Age(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d >= 2*day:
		return fmt.Sprintf("%d days", d/day)
	case d >= 2*time.Hour:
		return fmt.Sprintf("%d h", d/time.Hour)
	case d >= 2*time.Minute:
		return fmt.Sprintf("%d min", d/time.Minute)
	}
	return fmt.Sprintf("%d s", max(d, 0)/time.Second)
}
