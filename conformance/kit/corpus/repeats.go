package corpus

import (
	"reflect"
	"slices"
)

// withoutRepeats leaves out each derived case that only repeats an earlier one, and keeps its id as an alias of that
// case. Such repeats arise because all cases for wrong arguments begin with the same calls, such as create.
func withoutRepeats(derived []Case) (kept []Case) {
	alike := map[string][]int{} // why => indexes in kept; it names the operation and the wrong parameter
	for _, c := range derived {
		candidates := alike[c.Why]
		if i := slices.IndexFunc(candidates, func(i int) bool { return c.repeats(&kept[i]) }); i >= 0 {
			first := &kept[candidates[i]]
			first.Aliases = append(first.Aliases, c.ID)
			continue
		}
		alike[c.Why] = append(candidates, len(kept))
		kept = append(kept, c)
	}
	return kept
}

// repeats reports whether the other case runs on the same surfaces, and begins with exactly the calls and results of
// this case. A broker that fails this case then fails the other one in the same step.
func (c *Case) repeats(other *Case) bool {
	return c.System == other.System && slices.Equal(c.Spec, other.Spec) && slices.Equal(c.Needs, other.Needs) &&
		reflect.DeepEqual(c.Constructor(), other.Constructor()) &&
		len(c.Steps) <= len(other.Steps) && reflect.DeepEqual(c.Steps, other.Steps[:len(c.Steps)])
}
