package main

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/broker/assign"
	"github.com/eventbroker/eventbroker/broker/textfile"
)

// maxLine is the maximum length of a line in bytes. A subscription of 8 MiB fits in
// it in hexadecimal, which is more than a Kafka broker accepts.
const maxLine = 16 << 20

// A group has the topics and members of the input.
type group struct {
	source     string         // name of the input
	partitions map[string]int // topic => count
	total      int            // sum of all counts
	members    []assign.Member

	// Line numbers of the names, for errors about duplicates.
	topicLines, memberLines, instanceLines map[string]int
}

// readGroup reads a group. source is the name of the input; errors begin with it
// and the line number.
func readGroup(source string, from io.Reader) (*group, error) {
	g := &group{
		source:        source,
		partitions:    make(map[string]int),
		topicLines:    make(map[string]int),
		memberLines:   make(map[string]int),
		instanceLines: make(map[string]int),
	}
	lines := textfile.NewLines(from, maxLine)
	for end := false; !end; {
		line, err := lines.Next()
		end = errors.Is(err, io.EOF)
		switch {
		case errors.Is(err, textfile.ErrLongLine):
			err = fmt.Errorf("has more than %d bytes", maxLine)
		case err == nil || end:
			if err = g.readLine(lines.Number(), string(line)); err != nil && bytes.IndexByte(line, 0) >= 0 {
				err = textfile.ErrZeroBytes
			}
		}
		if err != nil {
			return nil, fmt.Errorf("%s: line %d: %w", source, lines.Number(), err)
		}
	}
	return g, nil
}

// fieldsOf returns the fields before a comment, but at most one more than a line can have.
// A # begins a comment at the beginning of a field, except in the name of a topic or member.
func fieldsOf(line string) (fields []string) {
	for field := range strings.FieldsFuncSeq(line, func(r rune) bool { return r == ' ' || r == '\t' }) {
		if len(fields) > len(memberFields)+1 || (field[0] == '#' && len(fields) != 1) {
			break
		}
		fields = append(fields, field)
	}
	return fields
}

var memberFields = []string{"ID", "HEX", "[INSTANCE]"}

func (g *group) readLine(number int, line string) error {
	fields := fieldsOf(line)
	if len(fields) == 0 {
		return nil
	}
	keyword := fields[0]
	switch keyword {
	case "topic":
		return g.readTopic(number, fields[1:])
	case "member":
		return g.readMember(number, fields[1:])
	}
	if !utf8.ValidString(keyword) {
		return fmt.Errorf("is not UTF-8: %w", textfile.ErrEncoding)
	}
	return fmt.Errorf("begins with %.32q in place of topic or member", keyword)
}

func (g *group) readTopic(number int, fields []string) error {
	if err := checkFields(fields, "NAME", "COUNT"); err != nil {
		return err
	}
	name := fields[0]
	if err := checkName("NAME", name, number, g.topicLines); err != nil {
		return err
	}
	count, err := strconv.ParseInt(fields[1], 10, 32)
	if err != nil || count < 0 || count > assign.MaxPartitions {
		return fmt.Errorf("COUNT: %.32q is not an integer from 0 through %d", fields[1], assign.MaxPartitions)
	}
	g.total += int(count)
	if g.total > assign.MaxPartitions {
		return fmt.Errorf("COUNT: there are more than %d partitions in all", assign.MaxPartitions)
	}
	g.partitions[name] = int(count)
	return nil
}

func (g *group) readMember(number int, fields []string) error {
	if err := checkFields(fields, memberFields...); err != nil {
		return err
	}
	if err := checkName("ID", fields[0], number, g.memberLines); err != nil {
		return err
	}
	data, err := hex.DecodeString(fields[1])
	if err != nil {
		return fmt.Errorf("HEX: %w", err)
	}
	subscription, err := assign.DecodeSubscription(data)
	if err != nil {
		return fmt.Errorf("HEX: %w", withoutArgument(err))
	}
	member := assign.Member{ID: fields[0], Topics: subscription.Topics}
	if len(fields) == 3 {
		if err := checkName("INSTANCE", fields[2], number, g.instanceLines); err != nil {
			return err
		}
		member.InstanceID = &fields[2]
	}
	g.members = append(g.members, member)
	return nil
}

// checkFields checks the number of fields in a line. A field is optional if its
// name is in brackets.
func checkFields(fields []string, names ...string) error {
	if len(fields) > len(names) {
		return fmt.Errorf("%.32q follows the last field, %s", fields[len(names)], names[len(names)-1])
	}
	if missing := names[len(fields):]; len(missing) > 0 && !strings.HasPrefix(missing[0], "[") {
		return fmt.Errorf("%s is missing", missing[0])
	}
	return nil
}

// checkName validates a name, which must be unique, and adds it to lines, which
// maps each name to its line number.
func checkName(field, name string, number int, lines map[string]int) error {
	if !utf8.ValidString(name) {
		return fmt.Errorf("%s: is not UTF-8: %w", field, textfile.ErrEncoding)
	}
	if first, given := lines[name]; given {
		return fmt.Errorf("%s: %.64q was given in line %d", field, name, first)
	}
	lines[name] = number
	return nil
}
