package event

// spares are the members of a group that own no partition, because the group has more members than
// partitions. They are a [container/heap.Interface] with the first name on top.
type spares []*member

func (s spares) Len() int { return len(s) }

func (s spares) Less(i, j int) bool { return s[i].name < s[j].name }

func (s spares) Swap(i, j int) {
	s[i], s[j] = s[j], s[i]
	s[i].index, s[j].index = i, j
}

func (s *spares) Push(m any) {
	m.(*member).index = len(*s)
	*s = append(*s, m.(*member))
}

func (s *spares) Pop() any {
	last := len(*s) - 1
	m := (*s)[last]
	(*s)[last] = nil
	*s = (*s)[:last]
	return m
}
