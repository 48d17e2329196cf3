package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

func listCommand() *cobra.Command {
	var folder string
	var asJSON bool
	var profiles profile.Selection
	cmd := &cobra.Command{
		Use:   "list [PATTERN...]",
		Short: "list the cases",
		Long: `List the cases. A PATTERN is the id of a case, or SYSTEM/ID, with * and ? as in
a shell, for example 'retry-*' or 'event/*', or a clause such as EB-05.

Each case belongs to one profile: the last in this list that its calls need.
` + describeProfiles(),
		Example: `  conform list
  conform list 'retry-*'
  conform list --profile core EB-05
  conform list --cases ./my-cases --json`,
		RunE: func(cmd *cobra.Command, patterns []string) error {
			selected, err := selectCases(folder, patterns)
			if err == nil {
				selected, err = inProfiles(selected, profiles)
			}
			if err != nil {
				return err
			}
			if asJSON {
				return listJSON(cmd.OutOrStdout(), selected)
			}
			return listText(cmd.OutOrStdout(), selected)
		},
	}
	addCases(cmd.Flags(), &folder)
	addProfiles(cmd.Flags(), &profiles)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print a JSON array")
	return cmd
}

// addCases adds the flag for the folder of the cases.
func addCases(flags *pflag.FlagSet, folder *string) {
	flags.StringVar(folder, "cases", "", "use the cases in this `FOLDER` or file instead of the built-in ones")
}

// caseFiles returns the corpus in a folder or a file, or the built-in one for "".
func caseFiles(folder string) (fs.FS, error) {
	if folder == "" {
		return cases.FS, nil
	}
	switch info, err := os.Stat(folder); {
	case err != nil:
		return nil, err
	case info.IsDir():
		return os.DirFS(folder), nil
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%q is a pipe or a device: save the cases in a file", folder)
	case !corpus.IsCaseFile(info.Name()):
		return nil, fmt.Errorf("%q is not read as cases: their files end in .yaml or .yml, and are not hidden", folder)
	default:
		return oneFile{os.DirFS(filepath.Dir(folder)), info}, nil
	}
}

// loadCases reads the corpus in a folder, or the built-in one for "".
func loadCases(folder string) ([]corpus.Case, error) {
	if folder == "" {
		all, err := builtInCases()
		return slices.Clone(all), err
	}
	return readCases(folder)
}

// builtInCases reads them only once, because that takes a second, and tests run many commands.
var builtInCases = sync.OnceValues(func() ([]corpus.Case, error) { return readCases("") })

func readCases(folder string) ([]corpus.Case, error) {
	fsys, err := caseFiles(folder)
	if err != nil {
		return nil, err
	}
	if _, is := fsys.(oneFile); is {
		folder = filepath.Dir(folder)
	}
	all, err := corpus.Load(fsys)
	addFolder(all, folder)
	return all, err
}

// addFolder completes the paths of the cases, so that an editor can open them. With slashes, reports are the same on
// all systems.
func addFolder(list []corpus.Case, folder string) {
	for i := range list {
		list[i].File = filepath.ToSlash(filepath.Join(cmp.Or(folder, "cases"), list[i].File))
	}
}

// selectCases returns the cases in a folder that match a pattern.
func selectCases(folder string, patterns []string) ([]corpus.Case, error) {
	if folder == "" && len(patterns) > 0 {
		selected, err := corpus.LoadSelected(cases.FS, patterns)
		addFolder(selected, folder)
		return selected, err
	}
	all, err := loadCases(folder)
	if err != nil {
		return nil, err
	}
	return corpus.Select(all, patterns)
}

func listText(w io.Writer, list []corpus.Case) error {
	var rows strings.Builder
	rows.WriteString("ID\tSYSTEM\tSPEC\tNEEDS\tWHY\n")
	for _, c := range list {
		fmt.Fprintf(&rows, "%s\t%s\t%s\t%s\t%s\n",
			c.ID, c.System, strings.Join(c.Spec, " "), strings.Join(c.Needs, " "), c.Why)
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	_, err := io.WriteString(table, rows.String())
	return errors.Join(err, table.Flush())
}

// listed is a case as JSON.
type listed struct {
	ID     string   `json:"id"`
	System string   `json:"system"`
	Spec   []string `json:"spec"`
	Needs  []string `json:"needs"`
	Why    string   `json:"why"`
	File   string   `json:"file"`
	Line   int      `json:"line"`

	Profile string   `json:"profile"`
	Aliases []string `json:"aliases,omitempty"`
}

func listJSON(w io.Writer, list []corpus.Case) error {
	out := make([]listed, len(list))
	for i, c := range list {
		out[i] = listed{c.ID, c.System, c.Spec, append([]string{}, c.Needs...), c.Why, c.File, c.Line, c.Profile.String(), c.Aliases}
	}
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(out)
}
