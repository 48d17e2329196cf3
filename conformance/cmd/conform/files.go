package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

const mostInput = 256 << 20 // bytes

// readInput reads a text file of limited size, because a device might never end. It accepts a text that is
// not UTF-8 with a warning, because ids and verdicts are ASCII.
func readInput(name string, warnings io.Writer) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // it was only read
	data, err := textfile.Read(file, mostInput)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if err := textfile.CheckUTF8(data); err != nil {
		fmt.Fprintf(warnings, "conform: warning: %s: %v\n", textfile.Printable(name), err)
	}
	return data, nil
}

// reportFiles are the flags that ask for reports.
type reportFiles struct {
	html, json, markdown, badge, junit string
	baseline, commit                   string

	stdout io.Writer // for the report that goes to standard output; nil if there is no such report
}

// reportAnnotation marks the flags that name the file of a report.
const reportAnnotation = "report"

// addReportFlag adds a flag for a file that [emptyOldReports] empties.
func addReportFlag(flags *pflag.FlagSet, file *string, name, usage string) {
	flags.StringVar(file, name, "", usage)
	flags.Lookup(name).Annotations = map[string][]string{reportAnnotation: nil}
}

// addPageFlags adds the flags that need no results.
func (f *reportFiles) addPageFlags(flags *pflag.FlagSet) {
	addReportFlag(flags, &f.html, "html", "write a page that opens without a server to this `FILE`")
	addReportFlag(flags, &f.json, "json", "write the data of the page as JSON to this `FILE`")
}

// addDocumentFlags adds the flags of all reports that are made from a document.
func (f *reportFiles) addDocumentFlags(flags *pflag.FlagSet) {
	f.addPageFlags(flags)
	addReportFlag(flags, &f.markdown, "markdown", "write a summary for a pull request to this `FILE`")
	addReportFlag(flags, &f.badge, "badge", "write a badge as SVG to this `FILE`")
}

// addRunFlags adds the flags of a command that runs cases.
func (f *reportFiles) addRunFlags(flags *pflag.FlagSet) {
	f.addDocumentFlags(flags)
	addReportFlag(flags, &f.junit, "junit", "write a report as JUnit XML to this `FILE`")
	flags.StringVar(&f.commit, "commit", "", "`NAME` of the tested commit in reports; by default from Git in the current folder")
}

// needsDocument reports whether a file needs a document.
func (f *reportFiles) needsDocument() bool { return f.html+f.json+f.markdown+f.badge != "" }

// isStdout also accepts /dev/stdout, because opening it again would empty a file that it is redirected to.
func isStdout(name string) bool { return name == "-" || name == "/dev/stdout" }

// prepare returns an error if a file cannot be written, or is no report, or is also named by another flag or
// among the inputs. So a wrong path fails before the run. It leaves all files as they are. If a report
// goes to standard output, it sends the command's other output to standard error.
func (f *reportFiles) prepare(cmd *cobra.Command, inputs ...string) error {
	taken := slices.Clone(inputs)
	for _, file := range []struct{ flag, name string }{
		{"html", f.html}, {"json", f.json}, {"markdown", f.markdown}, {"badge", f.badge}, {"junit", f.junit},
		{"write-baseline", f.baseline},
	} {
		switch {
		case file.name == "":
			continue
		case isStdout(file.name) && f.stdout != nil:
			return fmt.Errorf("--%s: another report goes to standard output, too", file.flag)
		case isStdout(file.name):
			f.stdout = cmd.OutOrStdout()
			cmd.SetOut(cmd.ErrOrStderr())
			continue
		case strings.HasPrefix(file.name, "-"):
			return fmt.Errorf("--%s: expected the name of a file, not %s", file.flag, file.name)
		}
		if _, err := os.Lstat(file.name); errors.Is(err, os.ErrNotExist) {
			defer func() { _ = os.Remove(file.name) }() // at the end, so that the next flags find it
		}
		info, err := touch(file.name)
		if err != nil {
			return fmt.Errorf("--%s: %w", file.flag, err)
		}
		if isAmong(info, taken) {
			return fmt.Errorf("--%s: another argument names the file %s, too", file.flag, file.name)
		}
		if err := checkOverwrite(file.name); err != nil {
			return fmt.Errorf("--%s: %w", file.flag, err)
		}
		taken = append(taken, file.name)
	}
	return nil
}

// touch opens a file for writing, and creates it if necessary. It does not open a pipe, because
// closing the pipe would end its reader.
func touch(name string) (os.FileInfo, error) {
	if info, err := os.Stat(name); err == nil && info.Mode()&os.ModeNamedPipe != 0 {
		return info, nil
	}
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE, 0o666)
	if err != nil {
		return nil, err
	}
	info, err := file.Stat()
	return info, errors.Join(err, file.Close())
}

func (f *reportFiles) write(d *report.Document) error {
	return errors.Join(f.writeFile(f.html, d.HTML), f.writeFile(f.json, d.JSON), f.writeFile(f.markdown, d.Markdown), f.writeFile(f.badge, d.Badge))
}

func (f *reportFiles) writeBaseline(run report.Run) error {
	return f.writeFile(f.baseline, func(w io.Writer) error { return report.Baseline(w, run, version) })
}

// writeRun writes the reports of a run.
func (f *reportFiles) writeRun(run report.Run) error {
	err := f.writeFile(f.junit, func(w io.Writer) error { return report.JUnit(w, run) })
	if !f.needsDocument() {
		return err
	}
	from := origin()
	from.Commit = f.commit
	if f.commit == "" {
		out, _ := exec.Command("git", "describe", "--always", "--dirty", "--exclude=*").Output() // without Git, reports have no commit
		from.Commit = strings.TrimSpace(string(out))
	}
	return errors.Join(err, f.write(report.NewDocument(run, from)))
}

// writeFile does nothing if the name is "".
func (f *reportFiles) writeFile(name string, write func(io.Writer) error) error {
	if name == "" {
		return nil
	}
	if isStdout(name) {
		return write(f.stdout)
	}
	var b bytes.Buffer
	if err := write(&b); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return writeReport(name, b.Bytes())
}

func origin() report.Origin {
	return report.Origin{Version: version, Command: commandLine(os.Args), Date: time.Now().UTC().Truncate(time.Second)}
}
