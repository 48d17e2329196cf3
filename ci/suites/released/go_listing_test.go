package released_test

import (
	"fmt"
	"go/types"
	"iter"
	"maps"
	"slices"
	"strings"
)

const goModule = "github.com/eventbroker/eventbroker/"

// The types of these packages connect the project's own packages, as in event.NewMachine. No
// program can name them, so their names and members may change.
const sharedInternals = goModule + "broker/internal/"

// goPackages has the packages of one version, by their paths in the module.
type goPackages map[string]*types.Package

// public yields the exported objects of the public packages, by names such as broker/event.Record.
func (p goPackages) public() iter.Seq2[string, types.Object] {
	return func(yield func(string, types.Object) bool) {
		for _, path := range slices.Sorted(maps.Keys(p)) {
			if strings.Contains(path+"/", "/internal/") || strings.HasPrefix(path+"/", "broker/textfile/") {
				continue // textfile is outside internal only because the kit uses it
			}
			for _, name := range p[path].Scope().Names() {
				object := p[path].Scope().Lookup(name)
				if object.Exported() && !yield(path+"."+name, object) {
					return
				}
			}
		}
	}
}

// resolve returns the declaration of the type that a name stands for, or nil.
func (p goPackages) resolve(name string) *types.TypeName {
	path, name, _ := strings.Cut(name, ".")
	if p[path] == nil {
		return nil
	}
	object, isType := p[path].Scope().Lookup(name).(*types.TypeName)
	if !isType {
		return nil
	}
	named, isNamed := types.Unalias(object.Type()).(*types.Named)
	if !isNamed || !inModule(named.Obj()) {
		return nil
	}
	return named.Obj()
}

func inModule(object types.Object) bool {
	return object.Pkg() != nil && strings.HasPrefix(object.Pkg().Path(), goModule)
}

// typeNames returns one name for each public type. It prefers a declaration to an alias.
func (p goPackages) typeNames() (names []string) {
	found := map[*types.TypeName]bool{}
	for _, aliases := range []bool{false, true} {
		for name, object := range p.public() {
			declared := p.resolve(name)
			if declared != nil && !found[declared] && (aliases || declared == object) {
				found[declared] = true
				names = append(names, name)
			}
		}
	}
	return names
}

// A goLister collects the api of one version. It sees through aliases, and ignores the tags of fields.
type goLister struct {
	api    api
	names  map[*types.TypeName]string
	sealed []*types.TypeName        // the public interfaces that only the module can implement
	open   map[*types.TypeName]bool // the types without a name that are being listed
}

// listGo calls each type by the one of typeNames that stands for it. So the listings of two versions
// with the same typeNames agree, wherever each version declares the type.
func listGo(packages goPackages, typeNames []string) api {
	l := goLister{api: api{}, names: map[*types.TypeName]string{}, open: map[*types.TypeName]bool{}}
	for _, name := range typeNames {
		declared := packages.resolve(name)
		if declared == nil || l.names[declared] != "" {
			continue
		}
		l.names[declared] = name
		if isSealed(declared.Type()) {
			l.sealed = append(l.sealed, declared)
		}
	}
	for name, object := range packages.public() {
		l.declare(name, object)
	}
	return l.api
}

func isSealed(t types.Type) bool {
	face, isInterface := t.Underlying().(*types.Interface)
	return isInterface && slices.ContainsFunc(slices.Collect(face.Methods()), func(m *types.Func) bool { return !m.Exported() })
}

func (l goLister) declare(name string, object types.Object) {
	switch object := object.(type) {
	case *types.Const:
		l.add(name, "constant of type", object.Type())
		l.api.add(name, "value "+object.Val().ExactString())
	case *types.Var:
		l.add(name, "variable of type", object.Type())
	case *types.Func:
		l.add(name, "function", object.Type())
	case *types.TypeName:
		l.add(name, "names the type", object.Type())
		l.declareType(name, types.Unalias(object.Type()))
	}
}

// add adds a fact that ends with a type. Programs can use the members of a type that they cannot
// name, so the first such type is listed as NAME>1, and so on.
func (l goLister) add(name, fact string, t types.Type) {
	s := goSpeller{names: l.names}
	l.api.add(name, fact+" "+s.spell(t))
	for i, private := range s.private {
		if !l.open[private.Obj()] {
			l.open[private.Obj()] = true
			l.declareType(fmt.Sprint(name, ">", i+1), private)
			delete(l.open, private.Obj())
		}
	}
}

func (l goLister) declareType(name string, t types.Type) {
	switch underlying := t.Underlying().(type) {
	case *types.Struct:
		l.api.add(name, "struct")
		l.declareFields(name, t)
	case *types.Interface:
		l.api.add(name, "interface")
		if !isSealed(t) { // programs implement it, so a new method breaks them
			l.add(name, "is exactly", underlying)
		}
	default:
		l.add(name, "is defined as", underlying)
	}
	if types.Comparable(t) {
		l.api.add(name, "comparable")
	}
	for receiver, t := range map[string]types.Type{"value": t, "pointer": types.NewPointer(t)} {
		for method := range types.NewMethodSet(t).Methods() {
			if method.Obj().Exported() {
				l.add(name+"."+method.Obj().Name(), "method of the "+receiver, method.Type())
			}
		}
		for _, face := range l.sealed {
			if types.AssignableTo(t, face.Type()) {
				l.api.add(name, "the "+receiver+" implements "+l.names[face])
			}
		}
	}
}

// declareFields adds the exported fields of a struct, also the promoted ones.
func (l goLister) declareFields(name string, t types.Type) {
	for _, candidate := range fieldNames(t, map[*types.Struct]bool{}) {
		object, path, _ := types.LookupFieldOrMethod(t, true, nil, candidate)
		if field, isField := object.(*types.Var); isField {
			l.add(name+"."+candidate, "field of type", field.Type())
			if len(path) == 1 {
				l.api.add(name+"."+candidate, "can be set in a literal")
			}
		}
	}
}

// fieldNames returns the names of the exported fields of a struct, and of the structs that it embeds.
func fieldNames(t types.Type, seen map[*types.Struct]bool) (names []string) {
	if pointer, isPointer := t.Underlying().(*types.Pointer); isPointer {
		t = pointer.Elem()
	}
	fields, isStruct := t.Underlying().(*types.Struct)
	if !isStruct || seen[fields] {
		return nil
	}
	seen[fields] = true
	for field := range fields.Fields() {
		if field.Exported() {
			names = append(names, field.Name())
		}
		if field.Embedded() {
			names = append(names, fieldNames(field.Type(), seen)...)
		}
	}
	return names
}

// A goSpeller writes types without aliases, tags and the names of parameters.
type goSpeller struct {
	names   map[*types.TypeName]string
	private []*types.Named // the types of the module that it has met, and that have no name
}

func (s *goSpeller) spell(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Basic:
		return types.Typ[t.Kind()].Name() // uint8 for byte
	case *types.Named:
		return s.spellNamed(t)
	case *types.TypeParam:
		return fmt.Sprint("T", t.Index())
	case *types.Pointer:
		return "*" + s.spell(t.Elem())
	case *types.Slice:
		return "[]" + s.spell(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), s.spell(t.Elem()))
	case *types.Map:
		return fmt.Sprintf("map[%s]%s", s.spell(t.Key()), s.spell(t.Elem()))
	case *types.Chan:
		words := map[types.ChanDir]string{types.SendRecv: "chan ", types.SendOnly: "chan<- ", types.RecvOnly: "<-chan "}
		return words[t.Dir()] + s.spell(t.Elem())
	case *types.Signature:
		return s.spellSignature(t)
	case *types.Tuple:
		return "(" + joinEach(t.Variables(), func(v *types.Var) string { return s.spell(v.Type()) }) + ")"
	case *types.Struct:
		return "struct{" + joinEach(t.Fields(), s.spellField) + "}"
	case *types.Interface:
		return s.spellInterface(t)
	case *types.Union:
		return joinEach(t.Terms(), s.spellTerm)
	default:
		panic(fmt.Sprintf("unknown kind of type %T", t))
	}
}

func (s *goSpeller) spellNamed(t *types.Named) string {
	name := s.names[t.Obj()]
	if !inModule(t.Obj()) {
		name = types.TypeString(t.Origin(), nil)
	} else if path := t.Obj().Pkg().Path(); name == "" && strings.HasPrefix(path, sharedInternals) {
		kind := strings.TrimPrefix(fmt.Sprintf("%T", t.Underlying()), "*types.")
		name = kind + " of " + strings.TrimPrefix(path, goModule)
	} else if name == "" {
		name = "private"
		s.private = append(s.private, t)
	}
	if t.TypeArgs().Len() > 0 {
		return name + "[" + joinEach(t.TypeArgs().Types(), s.spell) + "]"
	}
	return name + s.spellTypeParameters(t.TypeParams())
}

func (s *goSpeller) spellTypeParameters(list *types.TypeParamList) string {
	if list.Len() == 0 {
		return ""
	}
	return "[" + joinEach(list.TypeParams(), func(p *types.TypeParam) string { return s.spell(p.Constraint()) }) + "]"
}

func (s *goSpeller) spellSignature(t *types.Signature) string {
	text := "func" + s.spellTypeParameters(t.TypeParams()) + s.spell(t.Params())
	if t.Variadic() {
		text += "..."
	}
	return text + " " + s.spell(t.Results())
}

func (s *goSpeller) spellField(field *types.Var) string {
	if field.Embedded() {
		return s.spell(field.Type())
	}
	return field.Name() + " " + s.spell(field.Type())
}

func (s *goSpeller) spellInterface(t *types.Interface) string {
	text := joinEach(t.Methods(), func(m *types.Func) string { return m.Name() + " " + s.spell(m.Type()) })
	if !t.IsMethodSet() {
		text += joinEach(t.EmbeddedTypes(), s.spell)
	}
	return "interface{" + text + "}"
}

func (s *goSpeller) spellTerm(term *types.Term) string {
	if term.Tilde() {
		return "~" + s.spell(term.Type())
	}
	return s.spell(term.Type())
}

func joinEach[T any](items iter.Seq[T], spell func(T) string) string {
	var texts []string
	for item := range items {
		texts = append(texts, spell(item))
	}
	return strings.Join(texts, ", ")
}
