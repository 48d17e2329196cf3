package main

// formerGroups maps the groups that --only had in a release to the closest choice of today.
var formerGroups = map[string]struct{ only, match string }{
	"go": {"", "Go"}, "cpp": {"", "C++"}, "python": {"", "Python"}, "java": {"", "Java"},
	"peers": {"memory", "Go"}, "systems": {"others", ""}, "corpus": {"calls", ""},
}

// translate replaces the options of a release. It could write two tables alone, which now need a whole run.
func (o *options) translate() {
	if o.write && (o.only == "java" || o.only == "cluster") {
		o.only = ""
	}
	if now, found := formerGroups[o.only]; found && o.match == "" {
		o.only, o.match = now.only, now.match
	}
}
