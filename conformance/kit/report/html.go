package report

import (
	"bytes"
	"compress/gzip"
	"embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"text/template"
)

//go:embed page/*.html page/*.css page/*.js
var pageFiles embed.FS

// page is a text template, because it includes scripts and styles as they are. Only the title
// needs escapes: the scripts get the document in Base64.
var page = template.Must(template.ParseFS(pageFiles, "page/*"))

// mostPage is the size in bytes that a page should stay below.
const mostPage = 2_000_000

// HTML writes a page that needs no other file. If the page would be too large, it leaves out
// the details of more and more cases, but never of the first.
func (d *Document) HTML(w io.Writer) error {
	for detailed := len(d.Cases); ; detailed = detailed * 2 / 3 {
		data, err := pack(d.abridge(detailed))
		if err != nil {
			return err
		}
		var b bytes.Buffer
		if err := page.ExecuteTemplate(&b, "page.html", map[string]string{"Title": d.Title, "Data": data}); err != nil {
			return err
		}
		if b.Len() < mostPage || detailed <= 1 {
			_, err := b.WriteTo(w)
			return err
		}
	}
}

// abridge returns a copy in which only cases with a rank below detailed have evidence. It also
// drops the durations and the lists of wrong steps, which the page does not show.
func (d *Document) abridge(detailed int) *Document {
	out, ranks := *d, d.ranks()
	out.Surfaces = slices.Clone(d.Surfaces)
	for i, s := range out.Surfaces {
		out.Surfaces[i].Cases = slices.Clone(s.Cases)
	}
	for _, r := range out.results() {
		r.Micros, r.Wrong, r.Calls = nil, "", nil
		if ranks[r.Name] >= detailed && r.Evidence != (Evidence{}) {
			if r.History != nil {
				r.Step = nil // it is a step of the history, not of the case
			}
			r.Sentence, r.Evidence = cutOff(r.Sentence, 60), Evidence{Abridged: true}
		}
	}
	if d.Diff != nil {
		out.Diff = &Diff{Old: d.Diff.Old, Title: d.Diff.Title, Worse: d.Diff.Worse}
		for _, c := range d.Diff.Changes {
			if c.Kind == NewlyFailing {
				c.Sentence = "" // the result has it
			} else if ranks[c.Name] >= detailed {
				c.Sentence = cutOff(c.Sentence, 40)
			}
			out.Diff.Changes = append(out.Diff.Changes, c)
		}
	}
	return &out
}

// pack returns the document as JSON, compressed and in Base64.
func pack(d *Document) (string, error) {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	err := errors.Join(json.NewEncoder(z).Encode(d), z.Close())
	return base64.StdEncoding.EncodeToString(b.Bytes()), err
}
