package corpus

import "gopkg.in/yaml.v3"

// maxAliased is the maximum number of bytes that the aliases of a file would add if they were written out.
const maxAliased = 2 << 20

// A resolver replaces the aliases and merge keys of one document. An alias shares the children of its anchor, so the
// rest of the reader must not change a node.
type resolver struct {
	*reader
	aliased int                   // bytes that the aliases have added
	extents map[*yaml.Node]extent // anchor => its extent; an anchor is missing until all its children are resolved
}

// An extent says how large a node would be if it were written out.
type extent struct {
	size  int // bytes, counted as for loops
	depth int // 1 for a scalar
}

// resolveAliases replaces aliases and merge keys in place. It also checks all keys, because an alias can be a key.
func (r *reader) resolveAliases(root *yaml.Node) {
	(&resolver{reader: r, extents: map[*yaml.Node]extent{}}).resolve(root, 1)
}

// resolve returns false if an alias is refused. The walk ends there, so no later step sees a tree above the limits.
func (r *resolver) resolve(n *yaml.Node, depth int) bool {
	if n.Kind == yaml.AliasNode {
		return r.replace(n, depth)
	}
	for _, child := range n.Content {
		if !r.resolve(child, depth+1) {
			return false
		}
	}
	if n.Kind == yaml.MappingNode {
		r.checkKeys(n)
		r.merge(n)
	}
	if n.Anchor != "" {
		r.extents[n] = r.measure(n)
	}
	return true
}

// replace turns an alias into the value of its anchor. The value keeps the line of the alias, for messages.
func (r *resolver) replace(alias *yaml.Node, depth int) bool {
	e, isResolved := r.extents[alias.Alias]
	r.aliased += e.size
	switch {
	case !isResolved:
		r.fail(alias.Line, "*%.40s is inside its own anchor, so the value has no end", alias.Value)
	case r.aliased > maxAliased:
		r.fail(alias.Line, "*%.40s: written out, the aliases of a file may not add more than %d bytes in all", alias.Value, maxAliased)
	case depth+e.depth-1 > maxDepth:
		r.fail(alias.Line, "*%.40s: written out, it is nested deeper than %d", alias.Value, maxDepth)
	default:
		line := alias.Line
		*alias = *alias.Alias
		alias.Line = line
		r.extents[alias] = e
		return true
	}
	return false
}

func (r *resolver) measure(n *yaml.Node) extent {
	if e, ok := r.extents[n]; ok {
		return e
	}
	e := extent{size: len(n.Value) + len(", "), depth: 1}
	for _, child := range n.Content {
		inner := r.measure(child)
		e.size += inner.size
		e.depth = max(e.depth, 1+inner.depth)
	}
	return e
}

// isMergeKey is false for "<<" in quotes.
func isMergeKey(key *yaml.Node) bool { return key.Tag == "!!merge" }

func (r *resolver) checkKeys(mapping *yaml.Node) {
	seen, merges := map[string]bool{}, 0
	for i := 0; i < len(mapping.Content); i += 2 {
		switch key := mapping.Content[i]; {
		case key.Kind != yaml.ScalarNode:
			r.fail(key.Line, "a key has to be a string")
		case isMergeKey(key):
			if merges++; merges > 1 { // YAML libraries differ in which merge wins
				r.fail(key.Line, "duplicate key <<: write <<: [*a, *b]")
			}
		case seen[key.Value]:
			r.fail(key.Line, "duplicate key %.40q", key.Value)
		default:
			seen[key.Value] = true
		}
	}
}

// merge replaces a merge key with the entries of its maps. Explicit keys win, then earlier maps.
func (r *resolver) merge(mapping *yaml.Node) {
	at := 0
	for at < len(mapping.Content) && !isMergeKey(mapping.Content[at]) {
		at += 2
	}
	if at == len(mapping.Content) {
		return
	}
	sources := []*yaml.Node{mapping.Content[at+1]}
	if sources[0].Kind == yaml.SequenceNode {
		sources = sources[0].Content
	}
	var entries []*yaml.Node
	seen := map[string]bool{}
	for _, source := range append([]*yaml.Node{mapping}, sources...) {
		if source.Kind != yaml.MappingNode {
			r.fail(source.Line, "<<: a map or a list of maps expected, not %s", describe(source))
			continue
		}
		for i := 0; i < len(source.Content); i += 2 {
			if key := source.Content[i]; !isMergeKey(key) && !seen[key.Value] {
				entries, seen[key.Value] = append(entries, key, source.Content[i+1]), true
			}
		}
	}
	mapping.Content = entries
}
