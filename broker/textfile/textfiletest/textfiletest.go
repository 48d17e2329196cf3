// Package textfiletest saves a text in the ways that package textfile reads.
package textfiletest

import (
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

// Copies returns the text in each encoding with each line end. The keys describe the copies.
func Copies(text string) map[string]string {
	copies := map[string]string{}
	for endName, end := range map[string]string{"LF": "\n", "CR LF": "\r\n", "CR": "\r"} {
		for markName, mark := range map[string]string{"": "", " and a byte order mark": "\uFEFF"} {
			runes, with := []rune(mark+strings.ReplaceAll(text, "\n", end)), " with "+endName+markName
			copies["UTF-8"+with] = string(runes)
			for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
				narrow, _ := binary.Append(nil, order, utf16.Encode(runes)) // integers cannot fail
				wide, _ := binary.Append(nil, order, runes)
				copies["UTF-16 "+order.String()+with] = string(narrow)
				copies["UTF-32 "+order.String()+with] = string(wide)
			}
		}
	}
	return copies
}
