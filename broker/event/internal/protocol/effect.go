package protocol

import (
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// An effectRule returns what a call has done to a file. A call without an effect gets no entry in the journal,
// so a rule may overstate the effect, but must never return [remote.Nothing] for a change. always is safe.
type effectRule func(c *Call, result any) remote.Effect

func always(effect remote.Effect) effectRule {
	return func(*Call, any) remote.Effect { return effect }
}

// ifTrue is for an operation that reports whether it has changed something.
func ifTrue(effect remote.Effect) effectRule {
	return func(_ *Call, result any) remote.Effect { return effectIf(result.(bool), effect) }
}

// ifPositive is for an operation that returns how many things it has changed.
func ifPositive(effect remote.Effect) effectRule {
	return func(_ *Call, result any) remote.Effect { return effectIf(result.(int) > 0, effect) }
}

func effectIf(happened bool, effect remote.Effect) remote.Effect {
	if happened {
		return effect
	}
	return remote.Nothing
}

func createEffect(_ *Call, result any) remote.Effect {
	return effectIf(result.(Created).IsNew, remote.Added)
}

func createWithEffect(c *Call, result any) remote.Effect {
	created := result.(CreatedWith)
	return max(createEffect(c, created.Topic), effectIf(created.NewGroups > 0, remote.Joined))
}

func createGroupEffect(_ *Call, result any) remote.Effect {
	return effectIf(result.(base.AddedGroup).IsNew, remote.Joined)
}

func foundEffect(_ *Call, result any) remote.Effect {
	return effectIf(result.(base.Found).Exists, remote.Changed)
}

func repairSeekEffect(_ *Call, result any) remote.Effect {
	return effectIf(len(result.(remote.SeekResult).Steps) > 0, remote.Changed)
}

func repairDeleteEffect(_ *Call, result any) remote.Effect {
	return effectIf(result.(remote.DeleteResult).Deleted, remote.Changed)
}

func isPublished(offset int64) bool { return offset != base.Full }

func publishEffect(_ *Call, result any) remote.Effect {
	return effectIf(isPublished(*result.(*int64)), remote.Added)
}

func publishManyEffect(_ *Call, result any) remote.Effect {
	return effectIf(slices.ContainsFunc(result.([]int64), isPublished), remote.Added)
}

func sendEffect(_ *Call, result any) remote.Effect {
	if result.(*base.Sent).Position.Duplicate {
		return remote.Counted
	}
	return remote.Added
}

func sendManyEffect(c *Call, result any) remote.Effect {
	duplicates := result.(*base.Sent).Duplicates()
	if len(c.Records) > duplicates {
		return remote.Added
	}
	return effectIf(duplicates > 0, remote.Counted)
}

func idWindowEffect(c *Call, result any) remote.Effect {
	return effectIf(result.(time.Duration).Milliseconds() != base.Milliseconds(c.Window), remote.Changed)
}

func endDelaysEffect(_ *Call, result any) remote.Effect {
	return effectIf(result.(base.DelayEnding).Count > 0, remote.Moved)
}

func pollEffect(_ *Call, result any) remote.Effect {
	return effectIf(len(result.(*Sized[base.Record]).Items) > 0, remote.Took)
}

func ackManyEffect(_ *Call, result any) remote.Effect {
	return effectIf(slices.Contains(result.([]bool), true), remote.Changed)
}

func nextEffect(c *Call, result any) remote.Effect {
	next := result.(*base.NextResult)
	for i, settled := range next.Settled {
		if settled != base.Late && c.Settlements[i].Outcome != base.Keep {
			return remote.Changed
		}
	}
	return effectIf(len(next.Records) > 0, remote.Took)
}
