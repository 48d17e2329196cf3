package address

import (
	"fmt"
	"io"
	"iter"
	"regexp"
	"slices"
	"strings"
)

// Hide removes from a message the secrets of each address among the texts, such as the words of a command line. An
// address may be mistyped, or in the wrong place.
func Hide(message string, texts ...string) string {
	message = HideWhole(message, texts...)
	for text, shown := range addressesIn(texts) {
		message = hidePieces(message, text, shown)
	}
	return message
}

// HideWhole is [Hide] for a result, which may have the text of records. It replaces only whole addresses.
func HideWhole(result string, texts ...string) string {
	for text, shown := range addressesIn(texts) {
		result = strings.ReplaceAll(result, text, shown)
	}
	return result
}

// addressesIn returns each address that has a secret, with its form for messages. It returns them as they are, and
// with the escapes of %q and %+q.
func addressesIn(texts []string) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for _, text := range texts {
			text = flagName.ReplaceAllString(text, "")
			if !isAddress(text) || exists(text) {
				continue
			}
			shown := withoutSecrets(text)
			if shown == text {
				continue
			}
			if !yield(text, shown) || !yield(escape("%q", text), escape("%q", shown)) ||
				!yield(escape("%+q", text), escape("%+q", shown)) {
				return
			}
		}
	}
}

var flagName = regexp.MustCompile(`^-+[\w-]+=`)

func escape(verb, text string) string {
	quoted := fmt.Sprintf(verb, text)
	return quoted[1 : len(quoted)-1]
}

// hidePieces hides the secrets in what a message has made of an address. It may have cut the address, split it at a
// comma, quoted it for a shell, or cleaned it like a path. All that keeps the order of the words. So a word is hidden
// if it has a neighbour from the address. Without that condition, the password "file" would garble other sentences.
func hidePieces(message, text, shown string) string {
	public := wordPattern.FindAllString(shown, -1)
	secrets := slices.DeleteFunc(splitWords(text), func(w word) bool { return slices.Contains(public, w.text) })
	var result strings.Builder
	end, followsSecret := 0, false
	for _, w := range splitWords(message) {
		isSecret := slices.ContainsFunc(secrets, w.repeats)
		if isSecret && !followsSecret {
			result.WriteString(message[end:w.start] + hidden)
		}
		if isSecret {
			end = w.start + len(w.text)
		}
		followsSecret = isSecret
	}
	return result.String() + message[end:]
}

// A word is a run of letters and digits.
type word struct {
	text          string
	start         int
	before, after string // the neighbours, with a space if there is one between the two words; "" at the ends
}

// The slashes of nats:///NAME count as a word, because a user in $NATS_URL may have the name of the cluster.
var wordPattern = regexp.MustCompile(`[\pL\pN]+|:///`)

func splitWords(text string) (words []word) {
	for i, span := range wordPattern.FindAllStringIndex(text, -1) {
		w := word{text: text[span[0]:span[1]], start: span[0]}
		if i > 0 {
			last, gap := &words[i-1], ""
			if strings.ContainsAny(text[last.start:w.start], " \n") {
				gap = " "
			}
			w.before, last.after = last.text+gap, gap+w.text
		}
		words = append(words, w)
	}
	return words
}

// repeats reports whether the word is the secret, or its beginning, beside the same neighbour.
func (w word) repeats(secret word) bool {
	if secret.before != "" && w.before == secret.before {
		return strings.HasPrefix(secret.text, w.text)
	}
	return w.text == secret.text && w.after != "" && strings.HasPrefix(secret.after, w.after)
}

// A HidingWriter passes each message through [Hide]. A message must come in one write.
type HidingWriter struct {
	io.Writer
	Texts []string
}

func (w HidingWriter) Write(message []byte) (int, error) {
	if _, err := io.WriteString(w.Writer, Hide(string(message), w.Texts...)); err != nil {
		return 0, err
	}
	return len(message), nil
}
