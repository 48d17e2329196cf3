// Package textfiletest saves a text in the ways that package textfile reads, and in some that it refuses.
package textfiletest

import (
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

// Copies returns the text in each encoding with each line end. The keys describe the copies.
func Copies(text string) map[string]string {
	copies := map[string]string{}
	for name, end := range map[string]string{"LF": "\n", "CR LF": "\r\n", "CR": "\r"} {
		text, marked := strings.ReplaceAll(text, "\n", end), " with "+name+" and a byte order mark"
		copies["UTF-8 with "+name] = text
		copies["UTF-8"+marked] = "\uFEFF" + text
		for _, order := range orders {
			copies["UTF-16 "+order.String()+marked] = encode(order, utf16.Encode([]rune("\uFEFF"+text)))
		}
	}
	return copies
}

// Unreadable returns the text in the encodings of Unicode that package textfile refuses. The keys describe the copies.
func Unreadable(text string) map[string]string {
	copies := map[string]string{}
	for _, order := range orders {
		copies["UTF-16 "+order.String()] = encode(order, utf16.Encode([]rune(text)))
		copies["UTF-32 "+order.String()] = encode(order, []rune(text))
		copies["UTF-32 "+order.String()+" with a byte order mark"] = encode(order, []rune("\uFEFF"+text))
	}
	return copies
}

var orders = []binary.ByteOrder{binary.LittleEndian, binary.BigEndian}

func encode(order binary.ByteOrder, units any) string {
	data, _ := binary.Append(nil, order, units) // integers cannot fail
	return string(data)
}
