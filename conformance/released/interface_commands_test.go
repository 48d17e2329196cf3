package released_test

import (
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Compares the commands and the flags that --help shows.
func TestInterface_Commands(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{"conformance/cmd/conform", "broker/assign/cmd/rangeassign", "broker/cluster/cmd/eventbroker-replica"} {
		t.Run(path.Base(folder), func(t *testing.T) {
			t.Parallel()
			released := api{} // of all releases, which compareAPIs lists first
			compareAPIs(t, folder, func(t *testing.T, tr tree) api {
				program := tr.build(t, folder)
				a := listCommand(t, tr, program)
				if tr == todaysTree(t) {
					addHiddenFlags(t, a, released, program)
				}
				maps.Copy(released, a)
				return a
			})
		})
	}
}

// flagHelp matches a flag in the help: short name, name, value, the value if none is given, description.
var flagHelp = regexp.MustCompile(`(?m)^  (?:(-\w), |    )(--[\w-]+)( [^\s[]+)?(\[=.*?\])?  +(.*(?:\n {8,}.*)*)`)

// listCommand lists a command with its flags and its subcommands.
func listCommand(t *testing.T, tr tree, program string, words ...string) api {
	name := strings.Join(append([]string{filepath.Base(program)}, words...), " ")
	help := tr.run(t, program, append(words, "--help")...)
	a := api{name: {"command"}}
	flags := flagHelp.FindAllStringSubmatch(help, -1)
	if len(flags) == 0 {
		t.Errorf("%s: the help of %s shows no flags:\n%s", tr.name, name, help)
	}
	for _, match := range flags {
		flag, description := name+" "+match[2], strings.Join(strings.Fields(match[5]), " ")
		value := submatches(`\(default (.*)\)$`, description)
		a.add(flag, "default ["+strings.Join(value, "")+"]")
		for fact, holds := range map[string]bool{
			"short form " + match[1]: match[1] != "", "takes a value": match[3] != "", "stands alone" + match[4]: match[3] == "" || match[4] != "",
			"optional": !strings.Contains(description, "(required)"),
		} {
			if holds {
				a.add(flag, fact)
			}
		}
	}
	for _, list := range submatches(`(?m)^Available Commands:\n((?:  .*\n)+)`, help) {
		for _, command := range submatches(`(?m)^  (\S+)`, list) {
			maps.Copy(a, listCommand(t, tr, program, append(words, command)...))
		}
	}
	return a
}

// addHiddenFlags adds the released flags that the program accepts although its help leaves them
// out, as it does with deprecated flags. Their defaults cannot be compared.
func addHiddenFlags(t *testing.T, a, released api, program string) {
	for name, facts := range released {
		command, _, isFlag := strings.Cut(name, " --")
		if !isFlag || a[name] != nil || a[command] == nil {
			continue
		}
		if todaysTree(t).command(t, program, strings.Fields(name + "=0 --help")[1:]...).Run() == nil {
			a[name] = facts
		}
	}
}
