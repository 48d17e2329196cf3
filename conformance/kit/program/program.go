// Package program writes a case as a program in one of the project's languages. The
// program calls the library directly, and prints each result beside the expected one.
// Operations and types come from package surface. The files of the languages have only
// what differs.
package program

import (
	"fmt"
	"slices"
	"strings"
	"text/template"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A language creates the expressions in a program. Its template has the rest.
type language struct {
	page *template.Template
	tidy func([]byte) ([]byte, error) // formats the program; may be nil

	// construct returns the expression that makes the broker.
	construct func(c *corpus.Case) string

	// call returns the expression that makes a call.
	call func(p *page, c call) string

	// literal returns a value as an argument.
	literal func(v any, t surface.Type) string
}

// languages maps the name of a surface to a language. Surfaces with handles have none.
var languages = map[string]language{"go": golang, "c": c, "python": python, "cpp": cpp}

// A page has the values for a template.
type page struct {
	Case     *corpus.Case
	New      step // zero if nothing is made
	Steps    []step
	Handlers []handler
	System   surface.System
	Errors   []string // native types

	language language
}

// A step has the call in words, its expected result, and the code.
type step struct{ Says, Wants, Code string }

// A call has its options separated from the other arguments; they may be nil.
type call struct {
	surface.Operation
	Args    []any
	Options map[string]any
}

// Languages returns the names for [Write], in the order of the surfaces.
func Languages() []string {
	var names []string
	for _, s := range surface.Surfaces {
		if _, ok := languages[s.Name]; ok {
			names = append(names, s.Name)
		}
	}
	return names
}

// Write returns the program. The error says why there is none.
func Write(c *corpus.Case, name string) (string, error) {
	language, ok := languages[name]
	if !ok {
		return "", fmt.Errorf("there is no language %q", name)
	}
	self, _ := surface.Find(name)
	if err := writable(c, self); err != nil {
		return "", err
	}
	long, ok := c.WithAttempts()
	if !ok {
		return "", fmt.Errorf("%s expects other calls from calls_of than the model returns: write each as [offset, payload, attempt]", c.ID)
	}
	system, _ := surface.FindSystem(c.System)
	p := &page{Case: long, System: system, language: language}
	for _, kind := range surface.Kinds {
		p.Errors = append(p.Errors, self.Errors[kind])
	}
	p.fill(self)
	var b strings.Builder
	if err := p.language.page.Execute(&b, p); err != nil || p.language.tidy == nil {
		return b.String(), err
	}
	tidy, err := p.language.tidy([]byte(b.String()))
	return string(tidy), err
}

// unsupported are features that no program can use.
var unsupported = slices.Concat([]string{
	surface.JoinWith, surface.SettleWith, surface.Failures, surface.Order, surface.SendMany,
	surface.Binary, surface.KafkaLimits, surface.MaxBytes,
	surface.Retain, surface.CreateGroupAt, surface.SeekTo,
}, surface.Watching, surface.UnmodelledFeatures)

// writable returns an error if the case cannot be a program.
func writable(c *corpus.Case, self surface.Surface) error {
	if len(c.Threads) > 0 {
		return fmt.Errorf("%s is about threads that run at once. Their results differ from run to run, so a program has nothing to compare with", c.ID)
	}
	if self.Name == "c" && c.Options["dispatcher"] != nil && c.Options["dispatcher"] != "synchronous" {
		return fmt.Errorf("%s has a dispatcher for which a program in C must start threads", c.ID)
	}
	for _, step := range c.Steps {
		op, _ := surface.FindOperation(c.System, step.Call.Op)
		isMissingInC := self.Name == "c" && (op.Feature == surface.Next || op.Feature == surface.Describe)
		isMissingInGo := self.Name == "go" && op.Waits
		if isMissingInC || isMissingInGo {
			return fmt.Errorf("%s calls %s, which programs in %s do not support", c.ID, op.Name, self.Name)
		}
		if op.HasSet(step.Returns) {
			return fmt.Errorf("%s expects {set: true}, which programs do not support", c.ID)
		}
	}
	for _, feature := range c.Needs {
		if slices.Contains(unsupported, feature) {
			return fmt.Errorf("%s needs %s, which programs do not support", c.ID, feature)
		}
		if !slices.Contains(self.AllFeatures(), feature) {
			return fmt.Errorf("%s needs %s, which %s does not have", c.ID, feature, self.Name)
		}
	}
	return nil
}

func (p *page) fill(self surface.Surface) {
	c := p.Case
	if p.hasBroker() {
		p.New = step{c.Constructor().String(), quote("a broker"), p.language.construct(c)}
	}
	if c.NewRaises != "" {
		p.New.Wants = self.Errors[c.NewRaises]
	}
	for _, s := range c.Steps {
		call := p.parse(s.Call)
		wants := self.Errors[s.Raises]
		if s.Raises == "" {
			wants = p.answer(s.Returns, call.Returns)
		}
		p.Steps = append(p.Steps, step{s.Call.String(), wants, p.language.call(p, call)})
	}
}

// hasBroker reports whether the system has a constructor.
func (p *page) hasBroker() bool { return len(p.System.New)+len(p.System.Options) > 0 }

func (p *page) parse(c corpus.Call) call {
	op, _ := p.System.Find(c.Op)
	n := len(op.Params)
	if len(c.Args) <= n {
		return call{op, c.Args, nil}
	}
	options, _ := c.Args[n].(map[string]any)
	return call{op, c.Args[:n], options}
}

// Waits reports whether the program calls wait_idle.
func (p *page) Waits() bool { return slices.Contains(p.Case.Needs, "wait_idle") }

// Sends reports whether the program calls send.
func (p *page) Sends() bool { return slices.Contains(p.Case.Needs, "send") }

// idleTimeout returns for how many seconds wait_idle waits: not at all if no other thread works.
func (p *page) idleTimeout() int {
	if d := p.Case.Options["dispatcher"]; d == nil || d == "synchronous" {
		return 0
	}
	return 60
}

// literals returns the arguments as literals.
func (p *page) literals(c call) []string {
	var list []string
	for i, v := range c.Args {
		list = append(list, p.language.literal(v, c.Params[i].Type))
	}
	return list
}

// Returned returns the structs in results of the system. A struct comes after those
// that it contains.
func (p *page) Returned() []*surface.Struct {
	var list []*surface.Struct
	for _, op := range p.System.Operations {
		if !slices.Contains(unsupported, op.Feature) {
			list = p.structs(list, op.Returns)
		}
	}
	return list
}

func (p *page) structs(list []*surface.Struct, t surface.Type) []*surface.Struct {
	switch t := t.(type) {
	case surface.List:
		return p.structs(list, t.Of)
	case surface.Map:
		return p.structs(list, t.Of)
	case surface.Optional:
		return p.structs(list, t.Of)
	case surface.Extra:
		return p.structs(list, t.Of)
	case *surface.Struct:
		for _, f := range t.Fields {
			list = p.structs(list, f.Type)
		}
		if !slices.Contains(list, t) {
			list = append(list, t)
		}
	}
	return list
}
