package wire

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/tidwall/gjson"
)

// maxDepth is the maximum depth of nested lists and maps. A list of records has 2.
const maxDepth = 64

// Decode parses a value in JSON. It returns an error for everything that parsers may
// understand differently: fractions and exponents, duplicate keys, invalid UTF-8,
// halves of surrogate pairs, and text after the value. A map with "hex" as its only key
// becomes [Bytes].
func Decode(data []byte) (any, error) {
	if !json.Valid(data) {
		return nil, json.Unmarshal(data, new(json.RawMessage)) // says why
	}
	if !utf8.Valid(data) {
		return nil, errors.New("not UTF-8")
	}
	return DecodeValid(gjson.ParseBytes(data))
}

// DecodeValid is [Decode] for a part of a text that is known to be JSON and UTF-8. It saves the
// passes of package json, which would take most of the kit's time.
func DecodeValid(part gjson.Result) (any, error) {
	if err := checkSurrogates(part.Raw); err != nil {
		return nil, err
	}
	return decodeValue(part, 0)
}

func decodeValue(part gjson.Result, depth int) (any, error) {
	switch {
	case part.Type == gjson.Number:
		return parseNumber(part.Raw)
	case part.Type != gjson.JSON:
		return part.Value(), nil // nil, a bool or a string
	case depth == maxDepth:
		return nil, fmt.Errorf("nested deeper than %d", maxDepth)
	case part.IsArray():
		return decodeList(part, depth+1)
	}
	return decodeObject(part, depth+1)
}

func parseNumber(s string) (any, error) {
	n, err := parseInteger(s)
	if err != nil {
		return nil, fmt.Errorf("integer expected, not %.40s", s)
	}
	return n, nil
}

func decodeList(part gjson.Result, depth int) (any, error) {
	list := []any{}
	for _, item := range part.ForEach {
		v, err := decodeValue(item, depth)
		if err != nil {
			return nil, err
		}
		list = append(list, v)
	}
	return list, nil
}

func decodeObject(part gjson.Result, depth int) (any, error) {
	object := map[string]any{}
	for key, item := range part.ForEach {
		if _, ok := object[key.Str]; ok {
			return nil, fmt.Errorf("duplicate key %q", key.Str)
		}
		v, err := decodeValue(item, depth)
		if err != nil {
			return nil, err
		}
		object[key.Str] = v
	}
	return bytesOrMap(object)
}

// bytesOrMap decodes {"hex": "ff00"} as bytes. Other maps stay.
func bytesOrMap(object map[string]any) (any, error) {
	digits, ok := object["hex"].(string)
	if !ok || len(object) != 1 {
		return object, nil
	}
	b, err := hex.DecodeString(digits)
	if err != nil {
		return nil, fmt.Errorf("hex: %w", err)
	}
	return Bytes(b), nil
}

// checkSurrogates returns an error for an escaped half of a surrogate pair. Package
// gjson would replace it silently.
func checkSurrogates(data string) error {
	for i := 0; i < len(data); i++ {
		skip := strings.IndexByte(data[i:], '\\') // only in strings
		if skip < 0 {
			break
		}
		i += skip + 1
		if data[i] != 'u' {
			continue
		}
		n := surrogates(data[i-1:])
		if n == 0 {
			return fmt.Errorf("byte %d: half of a surrogate pair", i-1)
		}
		i += n - 2
	}
	return nil
}

// surrogates returns the length of the escape at the start of data: 6, 12 for a
// pair, 0 for half a pair.
func surrogates(data string) int {
	switch first := escaped(data); {
	case first < 0xD800 || first > 0xDFFF:
		return 6
	case first > 0xDBFF || len(data) < 12 || data[6] != '\\' || data[7] != 'u':
		return 0
	}
	if second := escaped(data[6:]); second < 0xDC00 || second > 0xDFFF {
		return 0
	}
	return 12
}

// escaped returns the code unit of the escape \uXXXX at the start of data.
func escaped(data string) uint16 {
	var unit [2]byte
	_, _ = hex.Decode(unit[:], []byte(data[2:6])) // valid JSON, so there are four digits
	return uint16(unit[0])<<8 | uint16(unit[1])
}
