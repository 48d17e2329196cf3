package event

import "container/heap"

// A queue is a priority queue. Its first element is at index 0. The exported methods are for package heap.
type queue[T interface{ Before(T) bool }] []T

func (q queue[T]) Len() int { return len(q) }

func (q queue[T]) Less(i, j int) bool { return q[i].Before(q[j]) }

func (q queue[T]) Swap(i, j int) { q[i], q[j] = q[j], q[i] }

func (q *queue[T]) Push(element any) { *q = append(*q, element.(T)) }

func (q *queue[T]) Pop() any {
	var none T
	last := len(*q) - 1
	element := (*q)[last]
	(*q)[last] = none
	*q = (*q)[:last]
	return element
}

func (q *queue[T]) add(element T) { heap.Push(q, element) }

func (q *queue[T]) removeFirst() T { return heap.Pop(q).(T) }
