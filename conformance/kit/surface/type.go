package surface

// A Type is the type of an argument or a result: a [Scalar], [*Choice], [List],
// [Map], [Optional], [Extra], [*Tuple], [*Struct], [*Options] or [Call]. Types can be
// compared with ==.
type Type interface {
	String() string
	isType()
}

// A Scalar is a type without parts.
type Scalar string

// The scalars. A case that needs null_strings may pass null for a string argument.
const (
	Identifier Scalar = "identifier" // a string: the name of a topic, a group …
	Text       Scalar = "text"       // a string: a payload
	String     Scalar = "string"     // any string
	Bytes      Scalar = "bytes"      // written {hex: …}
	Int32      Scalar = "int32"
	Int64      Scalar = "int64"
	Time       Scalar = "milliseconds"
	Bool       Scalar = "bool"
	Null       Scalar = "null" // the result of a call that returns nothing
	Flag       Scalar = "flag" // an option that is true; a surface needs the feature of the same name

	// Integers in structs. Cases contain no larger values, because some languages
	// have fields of exactly this size.
	Field16 Scalar = "16-bit field"
	Field32 Scalar = "32-bit field"

	// Count is an integer from 1 that the adapter uses itself.
	Count Scalar = "count"
)

// A Choice is one of the values. If it is open, a case may also pass another string
// in a call that must fail, because the implementation validates it.
type Choice struct {
	Name   string
	Values []any
	Open   bool
}

// A List has any number of elements of one type.
type List struct{ Of Type }

// A Map has any number of values of one type, by keys that are strings.
type Map struct{ Of Type }

// An Optional may be null. A field that a case leaves out of an argument is null. A
// result must have all fields.
type Optional struct{ Of Type }

// An Extra is the type of a field of a struct, or of a last argument, that is left out if it has no value.
type Extra struct{ Of Type }

// A Tuple is written as a list of exactly these elements.
type Tuple struct {
	Name   string
	Fields []Param
}

// A Struct is written as a map with exactly these keys, but see [Struct.MayBePartial].
type Struct struct {
	Name   string
	Fields []Param
}

// An Options is written as a map with at least one of these keys.
type Options struct {
	Name   string
	Fields []Param
}

// A Call is an argument that tells a handler to make a call. It is written as a list: an
// operation of the named system, followed by its arguments.
type Call struct{ System string }

func (s Scalar) String() string   { return string(s) }
func (c *Choice) String() string  { return c.Name }
func (l List) String() string     { return "list of " + l.Of.String() }
func (m Map) String() string      { return "map of " + m.Of.String() }
func (o Optional) String() string { return o.Of.String() + " or null" }
func (e Extra) String() string    { return e.Of.String() }
func (t *Tuple) String() string   { return t.Name }
func (s *Struct) String() string  { return s.Name }
func (o *Options) String() string { return o.Name }
func (c Call) String() string     { return "call of " + c.System }

func (Scalar) isType()   {}
func (*Choice) isType()  {}
func (List) isType()     {}
func (Map) isType()      {}
func (Optional) isType() {}
func (Extra) isType()    {}
func (*Tuple) isType()   {}
func (*Struct) isType()  {}
func (*Options) isType() {}
func (Call) isType()     {}

// IsString reports whether values of the type are strings.
func (s Scalar) IsString() bool { return s == Identifier || s == Text || s == String }

// IsFail reports whether an argument of this type and value is the outcome that needs [JoinWith].
func IsFail(t Type, value any) bool { return t == SettlementOutcome && value == "fail" }

// IsLong reports whether an argument of this type and value needs [LongIntegers].
func IsLong(t Type, value any) bool {
	n, ok := value.(int64)
	return ok && t == Int32 && n != int64(int32(n))
}
