package released_test

import (
	"encoding/xml"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// Compares everything in the namespace eventbroker, except detail. CastXML leaves out templates,
// which the programs of the pages use.
func TestInterface_Cpp(t *testing.T) {
	t.Parallel()
	compareAPIs(t, "bindings/cpp", func(t *testing.T, tr tree) api {
		listed := listCpp(t, tr)
		if tr.name == "87d3b2d" { // its fields headers contradict the earlier releases, which hold
			for _, facts := range listed {
				if i := slices.Index(facts, "type eventbroker::detail::Headers"); i >= 0 {
					facts[i] = "type std::vector<eventbroker::Header>"
				}
			}
		}
		return listed
	})
}

// A cppNode is a declaration or a type in the output of CastXML. The fields Type, Returns, Context
// and Members have the IDs of other nodes.
type cppNode struct {
	XMLName  xml.Name
	ID       string    `xml:"id,attr"`
	Name     string    `xml:"name,attr"`
	Type     string    `xml:"type,attr"`
	Returns  string    `xml:"returns,attr"`
	Context  string    `xml:"context,attr"`
	Members  string    `xml:"members,attr"`
	Access   string    `xml:"access,attr"`
	Init     string    `xml:"init,attr"`
	Default  string    `xml:"default,attr"`
	Size     string    `xml:"size,attr"`
	Offset   string    `xml:"offset,attr"`
	Const    bool      `xml:"const,attr"`
	Static   bool      `xml:"static,attr"`
	Explicit bool      `xml:"explicit,attr"`
	Children []cppNode `xml:",any"` // base classes, arguments or the values of an enum
}

func (n cppNode) public() bool { return n.Access == "" || n.Access == "public" }

// A cppLister collects the api of the nodes.
type cppLister struct {
	nodes map[string]cppNode // by ID
	api   api
}

func listCpp(t *testing.T, tr tree) api {
	l, namespace := parseCpp(t, tr)
	l.declare("eventbroker", namespace)
	return l.api
}

// cppListings maps a tree to the function that runs CastXML once, because that takes seconds.
var cppListings sync.Map

// parseCpp returns a lister with the nodes of the tree's headers, and the namespace eventbroker.
func parseCpp(t *testing.T, tr tree) (cppLister, cppNode) {
	headers, err := filepath.Glob(tr.path("bindings/cpp/include/eventbroker/*.hpp"))
	require.NoError(t, err)
	source := temporaryFile(t, "all.cpp", `#include "`+strings.Join(headers, "\"\n#include \"")+"\"\n")
	c := tr.command(t, "castxml", "--castxml-output=1", "--castxml-start", "eventbroker", "--castxml-cc-gnu", "(", "g++", "-std=c++17", ")",
		"-std=c++17", "-fsized-deallocation", "-w", "-Icabi", "-Ibindings/cpp/include", source, "-o", "-")
	once, _ := cppListings.LoadOrStore(tr, sync.OnceValues(func() (string, error) { return standardOutput(c) }))
	listing, err := once.(func() (string, error))()
	require.NoError(t, err)
	data := regexp.MustCompile(`detail_v\d+_\d+_\d+`).ReplaceAll([]byte(listing), []byte("detail"))
	var document cppNode
	require.NoError(t, xml.Unmarshal(data, &document))
	l := cppLister{map[string]cppNode{}, api{}}
	for _, n := range document.Children {
		l.nodes[n.ID] = n
	}
	return l, document.Children[0]
}

// spell returns the name of a type, without aliases.
func (l cppLister) spell(id string) string {
	switch n := l.nodes[id]; n.XMLName.Local {
	case "Typedef", "ElaboratedType":
		return l.spell(n.Type)
	case "CvQualifiedType":
		return l.spell(n.Type) + " const"
	case "PointerType":
		return l.spell(n.Type) + "*"
	case "ReferenceType":
		return l.spell(n.Type) + "&"
	case "ArrayType":
		return l.spell(n.Type) + "[]"
	default:
		if n.Context == "" || l.nodes[n.Context].Name == "::" {
			return n.Name
		}
		return l.spell(n.Context) + "::" + n.Name
	}
}

// declare adds the facts about a declaration. An alias has the members of its type.
func (l cppLister) declare(name string, n cppNode) {
	switch n.XMLName.Local {
	case "Namespace":
		l.declareMembers(name, n, false)
	case "Typedef", "ElaboratedType":
		target := l.nodes[n.Type]
		if strings.HasPrefix(l.spell(n.Type), "eventbroker::") && (target.Name != "" || target.XMLName.Local == "ElaboratedType") {
			l.declare(name, target)
		} else {
			l.api.add(name, "alias of "+l.spell(n.Type))
		}
	case "Class", "Struct":
		l.api.add(name, "class")
		// Programs unpack results, so a new field breaks them. Options may grow at the end.
		fields := l.declareMembers(name, n, false)
		if fields > 0 && !strings.HasSuffix(name, "Options") && !l.isExtensible(n) {
			l.api.add(name, fmt.Sprintf("has exactly %d public fields", fields))
		}
	case "Enumeration":
		for _, value := range n.Children {
			l.api.add(name+"::"+value.Name, "value "+value.Init)
		}
	case "Field", "Variable":
		l.api.add(name, "type "+l.spell(n.Type))
		if n.Init != "" {
			l.api.add(name, "default "+n.Init)
		}
	case "Function", "Method", "Constructor", "OperatorFunction", "OperatorMethod", "Converter":
		l.declareFunction(name, n)
	}
}

// isExtensible reports whether the struct has the private base that forbids unpacking it.
func (l cppLister) isExtensible(n cppNode) bool {
	return slices.ContainsFunc(n.Children, func(base cppNode) bool {
		return !base.public() && l.spell(base.Type) == "eventbroker::detail::Extensible"
	})
}

// declareMembers adds the public members, also the inherited ones, and returns the number of fields.
func (l cppLister) declareMembers(scope string, n cppNode, inherited bool) (fields int) {
	for _, base := range n.Children {
		if !base.public() {
			continue
		}
		name := l.spell(base.Type)
		if !strings.Contains(name, "::detail::") {
			l.api.add(scope, "derives from "+name)
		}
		if strings.HasPrefix(name, "eventbroker::") {
			fields += l.declareMembers(scope, l.nodes[base.Type], true)
		}
	}
	for id := range strings.FieldsSeq(n.Members) {
		member := l.nodes[id]
		kind, name := member.XMLName.Local, member.Name
		switch {
		case !member.public(), name == "detail", kind == "Constructor" && inherited:
			continue
		case kind == "Constructor":
			name = "constructor"
		case kind == "Converter" || strings.HasPrefix(kind, "Operator"):
			name = "operator" + name
		case kind == "Field":
			fields++
			l.api.add(scope+"::"+name, fmt.Sprint("field ", fields))
		}
		l.declare(scope+"::"+name, member)
	}
	return fields
}

// declareFunction adds a signature for each number of arguments that the function takes, so that a
// new parameter with a default is an addition.
func (l cppLister) declareFunction(name string, n cppNode) {
	var types []string
	for _, argument := range n.Children {
		types = append(types, l.spell(argument.Type))
	}
	if strings.Contains(strings.Join(types, ""), "::detail::") {
		return // only the binding can call it
	}
	for count := len(types); count >= 0; count-- {
		signature := "(" + strings.Join(types[:count], ", ") + ")"
		if n.Returns != "" {
			signature += " returns " + l.spell(n.Returns)
		}
		l.api.add(name, signature)
		for property, has := range map[string]bool{"const": n.Const, "static": n.Static, "implicit": n.Returns == "" && !n.Explicit} {
			if has {
				l.api.add(name, signature+" is "+property)
			}
		}
		if count == 0 || n.Children[count-1].Default == "" {
			break
		}
		l.api.add(name, fmt.Sprintf("argument %d has the default %s", count, n.Children[count-1].Default))
	}
}
