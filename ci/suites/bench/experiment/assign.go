package main

// rangeAssign measures the figure cpu: the CPU time of a Python process for one range assignment. Each member subscribes
// to all 100 topics, and each topic has a partition for each member. The library is ours or kafka-python.
//
// The process is the program range_assign. Its arguments are LIBRARY MEMBERS, and it reads the same lines as a side. It
// assigns again and again until the duration is over. Then it prints its calls since its start, the calls whose result
// had all members, and 0.
func rangeAssign(library, members string) (figures, error) {
	return measureCPU("range_assign", "python", 1, library, members)
}
