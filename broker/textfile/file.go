package textfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"golang.org/x/text/encoding"
)

// Read returns a whole file in UTF-8, with LF at the end of each line and without a byte order mark. It fails if the
// text has zero bytes, or more than limit bytes in UTF-8. It passes on invalid UTF-8; see [CheckUTF8].
func Read(file fs.File, limit int) (_ []byte, err error) {
	tooLarge := fmt.Errorf("the file is larger than %d bytes", limit)
	if info, err := file.Stat(); err == nil && info.Size() > 2*int64(limit+1) { // too large even in UTF-16
		return nil, tooLarge
	}
	text := Decode(file, encoding.Nop)
	// A pipe or a device has no size. The parts are joined last, so a refusal costs the limit only once.
	var parts [][]byte
	for size := 0; !errors.Is(err, io.EOF); {
		part := bytes.NewBuffer(make([]byte, 0, partSize+bytes.MinRead))
		if _, err = io.CopyN(part, text, partSize); err != nil && !errors.Is(err, io.EOF) {
			return nil, err
		}
		if size += part.Len(); size > limit {
			return nil, tooLarge
		}
		parts = append(parts, part.Bytes())
	}
	data := bytes.Join(parts, nil)
	if bytes.IndexByte(data, '\r') >= 0 {
		data = bytes.ReplaceAll(bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	}
	if i := bytes.IndexByte(data, 0); i >= 0 {
		return nil, fmt.Errorf("line %d %w", 1+bytes.Count(data[:i], []byte("\n")), ErrZeroBytes)
	}
	return data, nil
}

const partSize = 63 << 10
