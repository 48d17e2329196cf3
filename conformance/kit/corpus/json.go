package corpus

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"io"

	"gopkg.in/yaml.v3"
)

// A jsonParser reads JSON into the nodes that the same values have in YAML. yaml.v3 cannot do that, because it
// refuses some JSON, for example surrogate pairs.
type jsonParser struct {
	*reader
	data   []byte
	tokens *jsontext.Decoder
	offset int // the end of the last token
	line   int // of the last token
}

func (r *reader) jsonTree(data []byte) *yaml.Node {
	if len(bytes.TrimSpace(data)) == 0 {
		r.fail(1, "the file is empty")
		return nil
	}
	p := &jsonParser{reader: r, data: data, tokens: jsontext.NewDecoder(bytes.NewReader(data)), line: 1}
	root := p.node(1)
	if root == nil {
		return nil
	}
	if _, ok := p.next(); ok {
		r.fail(p.line, "a file can have only one document")
	}
	return root
}

// node reads one value or key. It returns nil after a problem.
func (p *jsonParser) node(depth int) *yaml.Node {
	token, ok := p.next()
	if !ok {
		return nil
	}
	if depth > maxDepth {
		p.fail(p.line, "nested deeper than %d", maxDepth)
		return nil
	}
	n := &yaml.Node{Kind: yaml.ScalarNode, Line: p.line}
	switch token.Kind() {
	case jsontext.KindBeginObject:
		n.Kind = yaml.MappingNode
		return p.children(n, jsontext.KindEndObject, depth)
	case jsontext.KindBeginArray:
		n.Kind = yaml.SequenceNode
		return p.children(n, jsontext.KindEndArray, depth)
	case jsontext.KindString:
		n.Style = yaml.DoubleQuotedStyle
	}
	n.Value = token.String() // a number keeps its digits
	return n
}

// children reads the rest of an object or array into n. It returns n, or nil after a problem.
func (p *jsonParser) children(n *yaml.Node, end jsontext.Kind, depth int) *yaml.Node {
	for p.tokens.PeekKind() != end {
		child := p.node(depth + 1)
		if child == nil {
			return nil
		}
		n.Content = append(n.Content, child)
	}
	if _, ok := p.next(); !ok {
		return nil
	}
	return n
}

// next returns the next token. It returns false after a problem, and at the end of a complete document.
func (p *jsonParser) next() (jsontext.Token, bool) {
	token, err := p.tokens.ReadToken()
	if syntax, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		p.failSyntax(syntax)
	} else if err != nil && !errors.Is(err, io.EOF) {
		p.fail(p.line, "not JSON: %s", err)
	}
	end := int(p.tokens.InputOffset())
	p.line += bytes.Count(p.data[p.offset:end], []byte("\n"))
	p.offset = end
	return token, err == nil
}

func (p *jsonParser) failSyntax(err *jsontext.SyntacticError) {
	switch line := lineAt(p.data, int(err.ByteOffset)); {
	case errors.Is(err, jsontext.ErrDuplicateName):
		p.fail(line, "duplicate key %.40q", err.JSONPointer.LastToken())
	case errors.Is(err, io.ErrUnexpectedEOF):
		p.fail(lineAt(p.data, len(bytes.TrimRight(p.data, " \t\n"))), `not JSON: the file ends before a closing ", ] or }`)
	default:
		p.fail(line, "not JSON: %s", err.Err)
	}
}
