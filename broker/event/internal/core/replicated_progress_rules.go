package core

// A record that keeps failing or crashing must hold up only its own key. But it also uses what all keys share: workers,
// places in a window, and bytes. For example, if records in a back-off could fill a window, no healthy record would
// enter it. The progress rules prevent such waits:
//
//   - suspects run beside other records, and prime suspects alone (crash_isolation.go)
//   - slow retries let other records go first (member.yieldAfter)
//   - only heads that are ready or in flight crowd a window (keyState.isCrowded)
//   - a redelivery displaces the head of its key (window.displace)
//   - records in windows leave room in a full broker (topicState.isExempt)
//
// The rules change which record a call gets, and a journal or log of an earlier release must replay with its original
// results. So a file or a cluster has a switch (CL-04), with these invariants:
//
//   - The first join of [codec.Progress] or above turns the rules on, as does
//     [Replicated.raiseLevel]. No call turns them off.
//   - They then hold in the whole broker, for clients of every level. If the level of each call decided, a watch could
//     report a record that the following call does not get.

// beginProgressRules turns the rules on if the current call has their level.
func (r *Replicated) beginProgressRules() {
	if r.progressRules || !r.beginsProgressRules() {
		return
	}
	r.progressRules = true
	r.marks.markAll()
	for g := range r.Broker.topics.allGroups {
		if g.keys != nil {
			g.keys.isWidened = true
		}
	}
	if b := r.Broker.budget; b != nil {
		b.sendWaiting() // the last rule may give room to waiting senders
	}
}
