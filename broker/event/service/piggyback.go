package service

// The acknowledgement of a handler that has returned needs no call of its own. It travels with the call that takes the
// next record, or waits in the prefetcher.
//
// A call that must not wait may be refused, and has then settled nothing (FI-13). So its worker holds the record until
// the answer is known. After a refusal it repeats the call, on a thread that may wait.

// piggyback reports whether the caller must carry the acknowledgement of the record. The caller holds the lock, and has
// begun a call. If another thread is settling the record, piggyback waits, so that the leave cannot overtake that.
func (st *state) piggyback(d *Delivery) bool {
	if d.isSettling() {
		st.awaitSettling([]*Delivery{d})
	}
	return d.recordState.step(ackPiggybacks)
}

// beginAck ends the handler with this number. It returns the delivery if the caller must carry its acknowledgement, and
// whether that was refused before. With mayBeRefused, endAck must follow. The caller holds the lock, and has begun a
// call.
func (st *state) beginAck(number int64, mayBeRefused bool) (done *Delivery, isRepeated bool) {
	if mayBeRefused {
		if d := st.holdings.held.find(number); d != nil && d.recordState.step(ackPiggybacks) {
			isRepeated = d.handlerState == handlerReturned
			d.handlerState.step(handlerReturns)
			d.due = 0 // otherwise its limit would count again if a stop made it late
			d.cancel(nil)
			return d, isRepeated
		}
	}
	if d, was := st.drop(number); d != nil && st.piggyback(d) {
		return d, was == handlerReturned
	}
	return nil, false
}

// endAck takes the lock, and drops the delivery unless its acknowledgement was refused. done may be nil.
func (st *state) endAck(done *Delivery, isRefused bool) {
	if done == nil {
		return
	}
	st.mu.Lock()
	defer st.mu.Unlock()
	if isRefused {
		done.recordState.step(ackIsRefused)
	} else {
		st.drop(done.Delivery)
	}
}
