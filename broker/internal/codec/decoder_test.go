package codec

import (
	"bytes"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type mixed struct {
	Name, Text          string
	A, B, C, D, E, F, G int
	Small               int32
	Added               int64 `level:"2"`
	Set                 bool
	At                  time.Time
	Data                []byte
	Part                *part
	Counts              map[string]int `level:"3"`
	Parts               []part
	Y, Z                uint64
}

type part struct {
	Names  []string
	At     time.Time `level:"2"`
	Number *int
}

func drawMixed(r *rand.Rand) *mixed {
	number := func() int { return r.IntN(2) * r.IntN(2) * int(r.Int64()>>r.IntN(64)-3) }
	at := func() time.Time { return []time.Time{{}, time.Unix(int64(number()), int64(r.IntN(2)))}[r.IntN(2)] }
	drawPart := func() part { return part{[]string{"", "a", "bc"}[r.IntN(4):], at(), []*int{nil, new(7)}[r.IntN(2)]} }
	m := &mixed{Name: "name"[r.IntN(5):], A: number(), G: number(), Added: int64(number()), At: at()}
	m.Z = uint64(number())
	if r.IntN(2) == 0 {
		m.Part = new(drawPart())
		m.Counts = map[string]int{"a": number()}
		m.Data = []byte{0, 1}
	}
	for range r.IntN(3) {
		m.Parts = append(m.Parts, drawPart())
	}
	return m
}

// Read takes one number after the other, so it is the measure for the shortcuts of Decode and of a borrower.
func TestDecode_AgreesWithReadOnDamagedBytes(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	var borrowed mixed
	borrower := NewBorrower(&borrowed)
	for range 20_000 {
		level := Level(1 + r.IntN(3))
		data := level.Append(nil, drawMixed(r))
		for range r.IntN(3) {
			data[r.IntN(len(data))] = []byte{0, 1, 2, 0x80, byte(r.IntN(256))}[r.IntN(5)]
		}
		if r.IntN(4) == 0 {
			data = append(data, make([]byte, 8)...)[:r.IntN(len(data)+8)]
		}
		var read, decoded mixed
		reader := bytes.NewReader(data)
		isValid := level.Read(reader, &read) == nil && reader.Len() == 0
		require.Equal(t, isValid, level.Decode(data, &decoded) == nil, "level %d: %x", level, data)
		require.Equal(t, isValid, borrower.Decode(level, data) == nil, "level %d: %x", level, data)
		if isValid {
			require.Equal(t, read, decoded, "level %d: %x", level, data)
			require.Equal(t, read, borrowed, "level %d: %x", level, data)
		}
	}
}

func TestBorrower_KeepsNoDataAndLittleMemory(t *testing.T) {
	var parts []part
	borrower := NewBorrower(&parts)
	decodeAndRelease := func(length int) []part {
		value := make([]part, length)
		value[0].Names = []string{"a"}
		require.NoError(t, borrower.Decode(Latest, Latest.Append(nil, value)))
		require.Equal(t, value, parts)
		got := parts
		borrower.Release()
		require.Nil(t, parts)
		return got
	}
	assert.Zero(t, decodeAndRelease(2)[0], "a short list is lent")
	assert.NotZero(t, decodeAndRelease(1000)[0], "a long list has its own memory")
}
