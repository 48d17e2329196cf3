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
func MayBeSet(t Type) bool {
	if later, is := t.(Later); is {
		t = later.Of
	}
	return t == Time || t == String
}

// HasSet reports whether an expected result has [Set] in some field.
func (o Operation) HasSet(result any) (has bool) {
	editFields(o.Returns, result, nil, func(f Param, fields, _ map[string]any) { has = has || IsSet(fields[f.Name]) })
	return has
}

// Comparable returns the result got in the form in which it must be equal to want. It lacks the later fields that want
// lacks, and has [Set] where want has that and got has a value.
func (o Operation) Comparable(got, want any) any {
	return editFields(o.Returns, got, want, func(f Param, got, want map[string]any) {
		_, isLater := f.Type.(Later)
		wanted, isNamed := want[f.Name]
		switch {
		case isLater && !isNamed:
			delete(got, f.Name)
		case IsSet(wanted) && hasValue(f.Type, got[f.Name]):
			got[f.Name] = wanted
		}
	})
}

// hasValue reports whether a field is a time other than 0, or a string that is not empty.
func hasValue(t Type, value any) bool {
	if later, is := t.(Later); is {
		t = later.Of
	}
	switch v := value.(type) {
	case int64:
		return t == Time && v != 0
	case string:
		return t == String && v != ""
	}
	return false
}

// ResultFor returns a result without the later fields that need other features than these.
func (o Operation) ResultFor(features []string, result any) any {
	return editFields(o.Returns, result, nil, func(f Param, fields, _ map[string]any) {
		if later, is := f.Type.(Later); is && !slices.Contains(features, later.Feature) {
			delete(fields, f.Name)
		}
	})
}

// ResultFeatures returns the features of the later fields that a result has. It may repeat them.
func (o Operation) ResultFeatures(result any) (features []string) {
	editFields(o.Returns, result, nil, func(f Param, fields, _ map[string]any) {
		if later, is := f.Type.(Later); is && fields[f.Name] != nil {
			features = append(features, later.Feature)
		}
	})
	return features
}

// editFields returns a copy of a value, in which edit has seen each field of each struct. Beside the struct, edit gets
// the struct at the same place in other, or nil. A value of the wrong type stays as it is.
func editFields(t Type, value, other any, edit func(f Param, fields, others map[string]any)) any {
	switch t := t.(type) {
	case Optional:
		return editFields(t.Of, value, other, edit)
	case Extra:
		return editFields(t.Of, value, other, edit)
	case Later:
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
			edit(f, fields, others)
		}
		return fields
	}
	return value
}

// laterFeatures returns the features of the later fields in a type. It may repeat them.
func laterFeatures(t Type) (features []string) {
	switch t := t.(type) {
	case Later:
		return append(laterFeatures(t.Of), t.Feature)
	case Optional:
		return laterFeatures(t.Of)
	case List:
		return laterFeatures(t.Of)
	case *Struct:
		for _, f := range t.Fields {
			features = append(features, laterFeatures(f.Type)...)
		}
	}
	return features
}
