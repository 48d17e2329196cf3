package corpus

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"math"
	"regexp"
	"strconv"
	"strings"

	"gopkg.in/yaml.v3"
)

// Limits of loops.
const (
	maxLooped = 2 << 20 // bytes that all loops of a file would take if they were written out
	maxDigits = 9
)

var (
	variableForm = regexp.MustCompile(`^[a-z]+$`)
	placeholder  = regexp.MustCompile(`\$\([^)]*\)?`)
)

// numberOrString is the tag of a value that was exactly one $(…) in quotes. It is an integer where an integer is
// expected, because JSON cannot leave out the quotes.
const numberOrString = "!number-or-string"

// A scope has the variables of the loops around a node.
type scope struct {
	variables map[string]int64
	digits    int // a number inside a longer string gets zeros in front, up to this length
}

// isLoop reports whether an item of a list is {for: i, from: 0, to: 9, each: [items]}.
func isLoop(n *yaml.Node) bool {
	for i := 0; n.Kind == yaml.MappingNode && i < len(n.Content); i += 2 {
		if n.Content[i].Value == "for" {
			return true
		}
	}
	return false
}

// expand returns the items of a list, with the items that its loops make.
func (r *reader) expand(items []*yaml.Node) []*yaml.Node {
	var expanded []*yaml.Node
	for _, item := range items {
		if isLoop(item) {
			expanded = append(expanded, r.loop(item, scope{})...)
		} else {
			expanded = append(expanded, item)
		}
	}
	return expanded
}

// loop returns the items of each round, or nil after a problem. It counts down if to is below from.
func (r *reader) loop(n *yaml.Node, outer scope) []*yaml.Node {
	if r.hasGivenUp() { // the number of problems no longer grows, so it could not end the rounds
		return nil
	}
	problems := len(r.problems)
	fields := r.fields(n, "for", "from", "to", "digits", "each")
	if !r.required(n, fields, "for", "from", "to", "each") {
		return nil
	}
	name := r.name(fields["for"], "for")
	r.looped += len(name) // an inner loop reads its name in each round of the outer loop
	if !variableForm.MatchString(name) {
		r.fail(fields["for"].Line, "for: a name of small letters expected, not %s", describe(fields["for"]))
	}
	from, _ := r.within(r.substitute(fields["from"], outer), 32).(int64)
	to, _ := r.within(r.substitute(fields["to"], outer), 32).(int64)
	inner := scope{variables: map[string]int64{}, digits: outer.digits}
	maps.Copy(inner.variables, outer.variables)
	if field := fields["digits"]; field != nil {
		digits, _ := r.integer(field).(int64)
		if digits < 1 || digits > maxDigits {
			r.fail(field.Line, "digits: %s is outside 1 through %d", describe(field), maxDigits)
		}
		inner.digits = int(digits)
	}
	r.items(fields["each"], "each")
	step := int64(1)
	if to < from {
		step = -1
	}
	var items []*yaml.Node
	for i := from; len(r.problems) == problems; i += step {
		inner.variables[name] = i
		items = append(items, r.substitute(fields["each"], inner).Content...)
		if r.looped > maxLooped {
			r.fail(n.Line, "written out, the loops of a file may not be longer than %d bytes in all", maxLooped)
			break
		}
		if i == to && len(r.problems) == problems {
			return items
		}
	}
	return nil
}

// substitute returns a node in which each $(…) is a number, and each loop is expanded. It does not change n.
func (r *reader) substitute(n *yaml.Node, s scope) *yaml.Node {
	value := r.fillIn(n, s)
	r.looped += max(len(n.Value), len(value)) + len(", ")
	if value == n.Value && len(n.Content) == 0 {
		return n
	}
	copied := *n
	copied.Value = value
	if n.Style != 0 && value != n.Value && placeholder.FindString(n.Value) == n.Value {
		copied.Tag = numberOrString
	}
	copied.Content = make([]*yaml.Node, 0, len(n.Content))
	for _, child := range n.Content {
		if n.Kind == yaml.SequenceNode && isLoop(child) {
			copied.Content = append(copied.Content, r.loop(child, s)...)
		} else {
			copied.Content = append(copied.Content, r.substitute(child, s))
		}
	}
	return &copied
}

// fillIn returns the text of a node with a number for each $(…).
func (r *reader) fillIn(n *yaml.Node, s scope) string {
	if !strings.Contains(n.Value, "$(") {
		return n.Value
	}
	return placeholder.ReplaceAllStringFunc(n.Value, func(text string) string {
		number, ok := s.value(r.expression(text))
		if !ok {
			r.fail(n.Line, "%.40s is no number: use the variables of loops, integers of 32 bits, and + - * / %%", text)
		}
		if text == n.Value {
			return strconv.FormatInt(number, 10)
		}
		return fmt.Sprintf("%0*d", s.digits, number)
	})
}

// expression returns the expression inside $(…), or nil if it is malformed.
func (r *reader) expression(text string) ast.Expr {
	if x, ok := r.expressions[text]; ok {
		return x
	}
	parsed, err := parser.ParseExpr(text[len("$"):])
	inParentheses, ok := parsed.(*ast.ParenExpr)
	if err != nil || !ok {
		return nil
	}
	r.expressions[text] = inParentheses.X
	return inParentheses.X
}

// value returns false for any other kind of expression, a division by 0, or a number outside 32 bits.
func (s scope) value(x ast.Expr) (int64, bool) {
	switch x := x.(type) {
	case *ast.Ident:
		number, ok := s.variables[x.Name]
		return number, ok
	case *ast.BasicLit:
		number, err := strconv.ParseInt(x.Value, 10, 32)
		return number, err == nil
	case *ast.BinaryExpr:
		a, okA := s.value(x.X)
		b, okB := s.value(x.Y)
		number, ok := calculate(a, x.Op, b)
		return number, okA && okB && ok && math.MinInt32 <= number && number <= math.MaxInt32
	}
	return 0, false
}

func calculate(a int64, operator token.Token, b int64) (int64, bool) {
	switch {
	case operator == token.ADD:
		return a + b, true
	case operator == token.SUB:
		return a - b, true
	case operator == token.MUL:
		return a * b, true
	case operator == token.QUO && b != 0:
		return a / b, true
	case operator == token.REM && b != 0:
		return a % b, true
	}
	return 0, false
}
