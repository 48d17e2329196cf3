// Package figure writes numbers for people.
package figure

import "strconv"

// Count returns for example "1 record" or "12,000 records".
func Count[N int | int64](n N, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return Number(n) + " " + noun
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
