package event

import (
	"cmp"
	"iter"
	"slices"
)

// A letterList has the dead letters of a group, sorted by their delivery numbers, so that a page needs no look at the
// others. A new letter passes only those whose delivery began later and ended earlier. The zero value is empty.
type letterList struct {
	places []letterPlace
	gaps   int // places without a letter; at most half of all
	added  int64
}

type letterPlace struct {
	delivery int64
	letter   *listedLetter // nil if it was removed
}

type listedLetter struct {
	Failure
	number int64 // tells which letter came first
}

// find returns the first place whose number is at least this one, and whether it is the same.
func (l *letterList) find(delivery int64) (int, bool) {
	return slices.BinarySearchFunc(l.places, delivery, func(p letterPlace, delivery int64) int { return cmp.Compare(p.delivery, delivery) })
}

func (l *letterList) add(f Failure) {
	l.added++
	i, _ := l.find(f.Record.Delivery)
	l.places = slices.Insert(l.places, i, letterPlace{f.Record.Delivery, &listedLetter{f, l.added}})
}

// remove takes the letters with these delivery numbers off the list, and returns them in the order in which they were added.
func (l *letterList) remove(deliveries []int64) []*listedLetter {
	var removed []*listedLetter
	for _, delivery := range deliveries {
		if i, found := l.find(delivery); found && l.places[i].letter != nil {
			removed, l.places[i].letter = append(removed, l.places[i].letter), nil
		}
	}
	if l.gaps += len(removed); 2*l.gaps > len(l.places) {
		left := slices.DeleteFunc(l.places, func(p letterPlace) bool { return p.letter == nil })
		l.places, l.gaps = append([]letterPlace(nil), left...), 0
	}
	return inOrder(removed)
}

// after returns the letters whose delivery numbers are above this one, in the order of these numbers.
func (l *letterList) after(delivery int64) iter.Seq[*listedLetter] {
	return func(yield func(*listedLetter) bool) {
		first, found := l.find(delivery)
		if found {
			first++
		}
		for _, p := range l.places[first:] {
			if p.letter != nil && !yield(p.letter) {
				return
			}
		}
	}
}

// all returns the letters. They never change, so the caller needs the lock only for this call.
func (l *letterList) all() []*listedLetter { return slices.Collect(l.after(0)) }

// inOrder sorts the letters in the order in which they were added.
func inOrder(letters []*listedLetter) []*listedLetter {
	slices.SortFunc(letters, func(a, b *listedLetter) int { return cmp.Compare(a.number, b.number) })
	return letters
}
