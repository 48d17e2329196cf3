package main

import (
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
)

// checkPayloads refuses payloads that are probably meant as something else, because a record cannot be taken back.
func (a *app) checkPayloads(t *target, payloads []string) error {
	beginsWithGroup := len(payloads) > 0 && slices.Contains(groupNames(t.status), payloads[0])
	if beginsWithGroup && (a.redirected || len(payloads) > 1) {
		return usagef("%s is a group, but send takes no GROUP, because all groups get each record; "+
			"to send that word, put -- before it", payloads[0])
	}
	if len(payloads) > 1 {
		if err := checkSplit(payloads); err != nil {
			return err
		}
	}
	for _, payload := range payloads {
		path, isMarked := strings.CutPrefix(payload, "@") // as for curl
		if path == "-" {
			return usagef("to send standard input, leave out the %s; to send that text, put -- before it", payload)
		}
		if !isMarked && !strings.ContainsAny(path, "./"+string(os.PathSeparator)) {
			continue
		}
		path = cmdline.Path(path)
		if info, err := os.Stat(path); err == nil && !info.IsDir() {
			return usagef("%s is a file; to send its lines, write --file %[1]s; to send its name, put -- before it",
				shellWord(path))
		}
	}
	return nil
}

// checkSplit refuses several payloads that are probably the parts of one record.
func checkSplit(payloads []string) error {
	first := payloads[0]
	isOpenObject := strings.HasPrefix(first, "{") && !strings.Contains(first, "}")
	isOpenArray := strings.HasPrefix(first, "[") && !strings.Contains(first, "]")
	if isOpenObject || isOpenArray {
		return usagef("%q looks like a part of JSON that the shell has split; put it in quotes, "+
			"or put -- before the payloads", first)
	}
	for _, payload := range payloads {
		if optionWord.MatchString(payload) {
			return usagef("%q looks like an option, but would be a record; write --key KEY and so on, "+
				"or put -- before the payloads", payload)
		}
	}
	return nil
}

// optionWord matches an option in the spelling of other tools.
var optionWord = regexp.MustCompile(`^(payload|key|routing_key|header|partition|delay)=`)

// warnOfLikelyMistakes warns of uses of send that are valid, but often unintended.
func (a *app) warnOfLikelyMistakes(f *sendFlags, records int) {
	if records == 0 {
		a.warn("no PAYLOAD is given, and the input has no record to send")
		return
	}
	if slices.Contains(f.input.args, "") {
		a.warn("a PAYLOAD is empty, so its record is empty")
	}
	if f.hasEmptyKey {
		a.warn("--key is empty, so the records have no key")
	}
	for _, h := range f.options.Headers {
		if strings.Contains(h.Value, ",") && strings.Contains(h.Value, "=") {
			a.warn("the header %s has the value %q; for several headers, repeat --header", h.Name, h.Value)
		}
	}
}
