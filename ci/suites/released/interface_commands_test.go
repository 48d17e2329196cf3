package released_test

import (
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const (
	commandFolder = "broker/cmd/eventbroker"
	replicaFolder = "broker/cluster/cmd/eventbroker-replica"
)

// Compares the commands, the arguments and the flags that --help shows.
func TestInterface_Commands(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{"conformance/cmd/conform", "broker/assign/cmd/rangeassign", commandFolder, replicaFolder} {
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
	if filepath.Base(program) == path.Base(commandFolder) { // it checks its arguments against this line
		for _, usage := range submatches(`\nUsage:\n  `+name+`(.*)`, help) {
			addArguments(a, name, usage)
		}
	}
	for _, command := range subcommands(help) {
		maps.Copy(a, listCommand(t, tr, program, append(words, command)...))
	}
	return a
}

// addArguments adds how many arguments a command takes, by a text such as "BROKER [NUMBER...] [flags]".
func addArguments(a api, command, usage string) {
	arguments := strings.Fields(strings.TrimSuffix(usage, "[flags]"))
	for count := len(arguments); count >= 0; count-- {
		a.add(command, fmt.Sprintf("takes %d arguments", count))
		if count > 0 && !strings.HasPrefix(arguments[count-1], "[") {
			break
		}
	}
	if strings.Contains(usage, "...") {
		a.add(command, "takes more arguments")
	}
}

// helpSection matches a heading and the indented lines after it.
var helpSection = regexp.MustCompile(`(?m)^(\S.*):\n((?:  .*\n)+)`)

// subcommands returns the commands that a help lists after its usage, under whatever headings.
func subcommands(help string) (commands []string) {
	_, sections, _ := strings.Cut(help, "\nUsage:\n")
	for _, section := range helpSection.FindAllStringSubmatch(sections, -1) {
		if !slices.Contains([]string{"Aliases", "Examples", "Flags", "Global Flags"}, section[1]) {
			commands = append(commands, submatches(`(?m)^  (\S+)`, section[2])...)
		}
	}
	return commands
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
