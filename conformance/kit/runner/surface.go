package runner

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A Surface is an implementation to test.
type Surface struct {
	Name  string
	Start func(context.Context) (Adapter, error)

	// Record starts the adapter for concurrent cases. The library of this adapter counts
	// overlapping calls. If Record is nil, Start is used.
	Record func(context.Context) (Adapter, error)

	// Require names systems and features that the adapter must have, perhaps also
	// [surface.Threads]. Otherwise a smaller hello would silently skip cases.
	Require []string

	// Profiles limits random calls, and the parts of results that are compared. It does not select cases.
	Profiles profile.Selection

	// Own is what the kit's table says about one of the project's surfaces; nil for
	// other implementations.
	Own *surface.Surface
}

// Process returns a surface whose adapter is a process. The timeout applies to the
// hello, to each case and to the exit.
func Process(name string, c adapter.Command, timeout time.Duration) Surface {
	return Surface{Name: name, Start: func(ctx context.Context) (Adapter, error) {
		a, err := adapter.Start(ctx, c, timeout)
		if err != nil {
			return nil, err // otherwise the interface would hold a nil pointer
		}
		return a, nil
	}}
}

// recorder returns the surface for concurrent cases.
func (s Surface) recorder() Surface {
	if s.Record != nil {
		s.Start = s.Record
	}
	return s
}

// check compares the hello with what the surface must have.
func (s Surface) check(hello adapter.Hello) error {
	required := slices.Clone(s.Require)
	if s.Own != nil {
		if hello.Surface != s.Name {
			return fmt.Errorf("its hello has the surface %q", hello.Surface)
		}
		required = append(required, s.Own.Required()...)
		for kind, native := range s.Own.Errors {
			if hello.Errors[kind] != native {
				return fmt.Errorf("its hello has %q for %s instead of %q", hello.Errors[kind], kind, native)
			}
		}
	}
	missing := slices.DeleteFunc(required, hello.Has)
	if slices.Contains(missing, surface.Threads) {
		return errors.New(`its hello has "serial": true, but it must make calls at the same time`)
	}
	if len(missing) > 0 {
		return fmt.Errorf("its hello lacks %s", strings.Join(missing, ", "))
	}
	return nil
}

// CheckRequired marks the adapter as broken if the report has cases of a required feature, but the adapter lacks
// something else for each of them. It looks at all cases of the selected profiles, so that a narrow pattern is no error.
func (s Surface) CheckRequired(r *Report, all []corpus.Case) {
	for _, name := range s.Require {
		uses := func(c corpus.Case) bool { return slices.Contains(needsOf(&c), name) }
		canRun := func(c corpus.Case) bool { return uses(c) && lacks(r.Hello, &c) == "" }
		i := slices.IndexFunc(r.Outcomes, func(o Outcome) bool { return uses(*o.Case) })
		if r.Broken == nil && i >= 0 && !slices.ContainsFunc(all, canRun) {
			skipped := r.Outcomes[i].Case
			r.Broken = fmt.Errorf("%s is required, but none of its cases can run: for example, %s also needs %s", name, skipped.ID, lacks(r.Hello, skipped))
		}
	}
}

// errors maps a kind of error to the native type.
func (s Surface) errors(hello adapter.Hello) map[string]string {
	if s.Own != nil {
		return s.Own.Errors
	}
	return hello.Errors
}

// lacks returns the first system or feature that the surface needs for the case, or "".
func lacks(hello adapter.Hello, c *corpus.Case) string {
	needs := needsOf(c)
	if i := slices.IndexFunc(needs, func(name string) bool { return !hello.Has(name) }); i >= 0 {
		return needs[i]
	}
	return ""
}

// needsOf returns the system and the features of a case, perhaps also [surface.Threads].
func needsOf(c *corpus.Case) []string {
	needs := append([]string{c.System}, c.Needs...)
	if isConcurrent(c) {
		needs = append(needs, surface.Threads)
	}
	return needs
}
