package core

import "github.com/eventbroker/eventbroker/broker/event/internal/base"

// Most tests need only the time of a watch.

func (r *Replicated) SenderDue(number int64) int64 { return r.SenderStatus(number).Due }

func (r *Replicated) ExpiryDue() int64 { return r.ExpiryStatus().Due }

func (r *Replicated) RecordDue(m base.Member) int64 { return r.RecordStatus(m, true).Due }

func (r *Replicated) BacklogDue(m base.Member, unless base.Blockers) int64 {
	return r.BacklogStatus(m, unless).Due
}

func (r *Replicated) OwnershipDue(m base.Member, after int64) int64 {
	return r.OwnershipStatus(m, after).Due
}
