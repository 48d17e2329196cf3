// Package pqueue is a priority queue. It knows nothing about the broker.
package pqueue

import "container/heap"

// An Element knows its place in a queue.
type Element[T any] interface{ Before(other T) bool }

// A Queue is a binary heap whose first element is at index 0. A sorted slice is a valid Queue.
type Queue[T Element[T]] []T

// Add adds an element.
func (q *Queue[T]) Add(element T) { heap.Push((*elements[T])(q), element) }

// RemoveFirst removes and returns the first element. The queue must not be empty.
func (q *Queue[T]) RemoveFirst() T { return heap.Pop((*elements[T])(q)).(T) }

// Reorder restores the queue after the order of its elements has changed.
func (q *Queue[T]) Reorder() { heap.Init((*elements[T])(q)) }

// ReorderFirst is Reorder if only the first element has changed.
func (q *Queue[T]) ReorderFirst() { heap.Fix((*elements[T])(q), 0) }

// elements implements [heap.Interface].
type elements[T Element[T]] []T

func (e elements[T]) Len() int { return len(e) }

func (e elements[T]) Less(i, j int) bool { return e[i].Before(e[j]) }

func (e elements[T]) Swap(i, j int) { e[i], e[j] = e[j], e[i] }

func (e *elements[T]) Push(element any) { *e = append(*e, element.(T)) }

func (e *elements[T]) Pop() any {
	var zero T
	last := len(*e) - 1
	element := (*e)[last]
	(*e)[last] = zero
	*e = (*e)[:last]
	return element
}
