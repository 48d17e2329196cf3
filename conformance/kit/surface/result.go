package surface

import (
	"maps"
	"slices"
)

// Set returns {set: true}. In an expected result, it stands for any time other than 0 or any string that is not empty.
// It is for a field whose value depends on the clock, or is for people.
func Set() map[string]any { return map[string]any{"set": true} }

// IsSet reports whether the value is the result of [Set].
func IsSet(value any) bool {
	fields, _ := value.(map[string]any)
	return len(fields) == 1 && fields["set"] == true
}

// MayBeSet reports whether an expected result may have [Set] for a field of this type.
func MayBeSet(t Type) bool { return t == Time || t == String }

// MayBePartial reports whether a case may leave out fields of this result, because it is about only a few of them. The
// kit compares the fields that the case names. An adapter always returns all fields.
func (s *Struct) MayBePartial() bool {
	return slices.Contains([]*Struct{TopicStatus, GroupStatus, PendingRecord, RecordStatus, GroupRecordStatus}, s)
}

// HasSet reports whether an expected result has [Set] in some field.
func (o Operation) HasSet(result any) (has bool) {
	editFields(o.Returns, result, nil, func(_ *Struct, f Param, fields, _ map[string]any) {
		has = has || IsSet(fields[f.Name])
	})
	return has
}

// Comparable returns the result got in the form in which it must be equal to want. It lacks the fields that want leaves
// out, and has [Set] where want has that and got has a value.
func (o Operation) Comparable(got, want any) any {
	return editFields(o.Returns, got, want, func(s *Struct, f Param, got, want map[string]any) {
		wanted, isNamed := want[f.Name]
		switch {
		case s.MayBePartial() && want != nil && !isNamed:
			delete(got, f.Name)
		case IsSet(wanted) && hasValue(f.Type, got[f.Name]):
			got[f.Name] = wanted
		}
	})
}

// hasValue reports whether a field is a time other than 0, or a string that is not empty.
func hasValue(t Type, value any) bool {
	switch v := value.(type) {
	case int64:
		return t == Time && v != 0
	case string:
		return t == String && v != ""
	}
	return false
}

// editFields returns a copy of a value, in which edit has seen each field of each struct. Beside the struct, edit gets
// the struct at the same place in other, or nil. A value of the wrong type stays as it is.
func editFields(t Type, value, other any, edit func(s *Struct, f Param, fields, others map[string]any)) any {
	switch t := t.(type) {
	case Optional:
		return editFields(t.Of, value, other, edit)
	case Extra:
		return editFields(t.Of, value, other, edit)
	case List:
		items, is := value.([]any)
		if !is {
			return value
		}
		others, _ := other.([]any)
		items = slices.Clone(items)
		for i := range items {
			var beside any
			if len(others) > 0 {
				beside = others[min(i, len(others)-1)] // a surplus item is shown like the last expected one
			}
			items[i] = editFields(t.Of, items[i], beside, edit)
		}
		return items
	case *Struct:
		fields, is := value.(map[string]any)
		if !is {
			return value
		}
		others, _ := other.(map[string]any)
		fields = maps.Clone(fields)
		for _, f := range t.Fields {
			if inner, has := fields[f.Name]; has {
				fields[f.Name] = editFields(f.Type, inner, others[f.Name], edit)
			}
			edit(t, f, fields, others)
		}
		return fields
	}
	return value
}
