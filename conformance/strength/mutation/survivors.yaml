# The changes of `conform mutate` that no case and no test detects, by the folder of their package.
#
#   functions  For each function, how many of its changes may survive, and why.
#              After "gap:" come rules that a case or a test could check, but those of the command do not.
#   files      Exempt files, with the folders of the tests that cover them. Only `conform mutate --exempt` changes
#              them, and limits the share of their survivors.
#   package    The same for a whole package. Neither is allowed in broker/event/internal/core.
#
# broker/cluster and broker/file are exempt with all their subfolders, and need no entries.
#
# Test code gets no mutants. That includes broker/event/internal/core/invariants.go, which only tests call.
#
# `conform mutate --path FOLDER` prints the entries that are missing, and names those that could shrink.

broker/assign:
  functions:
    Member.Compare: {survivors: 2, why: only the sign of the result counts}
    reader.int16: {survivors: 1, why: callers ignore the result after an error}
    reader.int32: {survivors: 1, why: callers ignore the result after an error}
    reader.count: {survivors: 1, why: callers ignore the result after an error}
    writer.count: {survivors: 2, why: "a case would need 2,147,483,647 items"}
    writer.nullableBytes: {survivors: 1, why: a case would need 2 GiB of bytes}
    subscribe: {survivors: 2, why: "any negative owner will do, and the capacity only saves allocations"}

broker/assign/cmd/rangeassign:
  package: {why: it is a command that no adapter calls, tests: [broker/assign/cmd/rangeassign]}

broker/event:
  files:
    service.go: {why: its survivors depend on the timing of threads, tests: [broker/event]}
    service_batch.go: {why: its survivors depend on the timing of threads, tests: [broker/event]}
    service_context.go: {why: its survivors depend on the timing of threads, tests: [broker/event]}
    service_dispatcher.go: {why: its survivors depend on the timing of threads, tests: [broker/event]}
    service_loop.go: {why: its survivors depend on the timing of threads, tests: [broker/event]}
    service_member.go: {why: its survivors depend on the timing of threads, tests: [broker/event]}
    service_record.go: {why: its survivors depend on the timing of threads, tests: [broker/event]}
    service_worker.go: {why: its survivors depend on the timing of threads, tests: [broker/event]}
  functions:
    Broker.createGroup: {survivors: 1, why: "gap: a call with two orders"}
    Topic.Consumer: {survivors: 1, why: "gap: a handle for a deleted topic of a file or a cluster"}
    Broker.Backup: {survivors: 2, why: "gap: backups in memory and of a cluster, which the tests of eventbroker check"}
    Consumer.NextAt: {survivors: 1, why: any time before 1970 is refused}
    internals.UseProductionDefaults: {survivors: 4, why: "gap: the backups and the log of a new broker from At"}
    Broker.StartSend: {survivors: 2, why: "gap: its result, which the tests of file check"}
    Broker.StartSendMany: {survivors: 2, why: "gap: its result, which the tests of file check"}
    StartAt: {survivors: 3, why: any time outside the range is refused}
    Sender.waitAtMost: {survivors: 3, why: the timer ends by itself; a limit of 0 or 1 ns ends at once}
    Broker.joinWith: {survivors: 1, why: "gap: the order of a service that tries to join again after an error"}
    Broker.CreateWith: {survivors: 1, why: "gap: the first of two warnings"}
    Broker.inSteps: {survivors: 1, why: "a single step has the same result"}
    Broker.unknownGroupWarning: {survivors: 1, why: "gap: a change between its two calls"}
    Consumer.next: {survivors: 4, why: "gap: a context that ends while a cluster does not answer"}
    internals.Queued: {survivors: 2, why: "gap: its result, which the tests of admin check"}
    rootText: {survivors: 1, why: "only saves time"}
    unwrapFirst: {survivors: 2, why: "a panic also gives nil; gap: a join of one error"}
    isRejection: {survivors: 2, why: "gap: the exact limit of wrapped errors"}
    serviceMember.JoinWarning: {survivors: 1, why: "gap: the other groups in the warning about missed records"}
    serviceMember.TakeUnlogged: {survivors: 5, why: "gap: a dead letter that is gone, damaged, or directly behind another"}
    Broker.readFailures: {survivors: 1, why: each call that succeeds sets the count}

broker/event/internal/base:
  functions:
    ValidAttributes: {survivors: 2, why: "gap: exactly one word too many"}
    afterHeaders: {survivors: 1, why: only saves time}
    Sent.Duplicates: {survivors: 1, why: any number above 0 will do}
    skipText: {survivors: 1, why: "gap: a wrong length in attributes that are otherwise valid"}
    Milliseconds: {survivors: 1, why: "gap: a duration that is 1 ns above a millisecond"}
    CheckSettlement: {survivors: 1, why: "gap: the text of the error"}
    MaxRecordSize: {survivors: 1, why: "gap: the exact size"}
    CheckTexts: {survivors: 1, why: "gap: the argument that the error names, at the exact limit"}
    Unlogged.Clone: {survivors: 1, why: "gap: a list that changes while its snapshot is written"}

broker/event/internal/block:
  package: {why: it needs the slow tests of files, tests: [broker/event/internal/machine, broker/file]}

broker/event/internal/client:
  package: {why: it needs the slow tests of files and clusters, tests: [broker/file, broker/cluster]}

broker/event/internal/core:
  functions:
    Isolation.takeTimes: {survivors: 3, why: "ties have no order, and the first call is no send that waits"}
    member.primeDue: {survivors: 2, why: "both times are in the past; gap: a clock that is set back after a back-off has ended"}
    Isolation.waitsForRoom: {survivors: 1, why: "no call both takes and sends"}
    Isolation.lendRoom: {survivors: 2, why: "the first call is no send that waits, and ending no loan is harmless"}
    Isolation.describeRestriction: {survivors: 1, why: "gap: which of several waiting members is named"}
    group.takenBy: {survivors: 2, why: no caller ends the loop early}
    table.allGroups: {survivors: 1, why: no caller ends the loop early}
    budget.endLoan: {survivors: 1, why: "gap: a broker that is full to the byte after a loan"}
    Isolation.book: {survivors: 4, why: "only the key of the map and a change of the count matter; gap: the exact millisecond of a booking"}
    Isolation.listSuspects: {survivors: 3, why: "only the keys of the map matter, and the next call prunes the rest"}
    Isolation.isRestricted: {survivors: 2, why: "it only wakes more processes for a millisecond"}
    Crashes.describeLoss: {survivors: 1, why: "gap: two deliveries beside one overdue handler"}
    loss.count: {survivors: 1, why: "gap: a record that members with and without retry_for have lost"}
    Crashes.SetOverdue: {survivors: 1, why: "a list of the same length needs no disk"}
    group.overdueIn: {survivors: 1, why: "only saves time"}
    Crashes.countOverdue: {survivors: 2, why: "gap: an overdue record behind one that is settled or in quarantine"}
    leastUseful: {survivors: 1, why: either of two equally useful arrivals will do}
    Broker.reportUnhandled: {survivors: 4, why: "gap: a second report"}
    budget.sendWaiting: {survivors: 1, why: only saves time}
    topicState.leaveBudget: {survivors: 4, why: "only frees memory; gap: a call that races with the deletion of its topic"}
    group.budgetSize: {survivors: 2, why: "gap: the exact bytes after the deletion of a group that only polls"}
    Replicated.MoveWaits: {survivors: 5, why: "any time in the past will do; gap: the broker's time until the next call"}
    history.moveWaits: {survivors: 1, why: any time in the past will do}
    Consumer.MaxRecord: {survivors: 1, why: "gap: the zero Consumer"}
    Consumer.hadRules: {survivors: 1, why: "gap: the text of the error for a member that is gone"}
    Broker.removeDeadLetters: {survivors: 1, why: callers ignore the result after an error}
    deadLetterList.remove: {survivors: 8, why: only when memory is freed}
    delayQueue.first: {survivors: 2, why: "no two records have the same time and number; gap: a run whose record is just before that in memory"}
    delayQueue.isFirst: {survivors: 1, why: "gap: a later record of the first run, or the first of another run"}
    delayIndex.add: {survivors: 1, why: no two records have the same number}
    delayedRecord.Before: {survivors: 2, why: no two records have the same time and number}
    View.Delayed: {survivors: 1, why: no record has the highest number}
    idShard.find: {survivors: 3, why: any first slot works; so does a search that skips a slot each time}
    idTable.put: {survivors: 1, why: only how soon a rebuild happens}
    idShard.rebuild: {survivors: 7, why: only the size of the table}
    idTable.sweep: {survivors: 2, why: only when memory is freed}
    appendSorted: {survivors: 5, why: they only take time or memory}
    Sender.newIDs: {survivors: 2, why: a single record needs no index; no caller stops early}
    idState.unawait: {survivors: 1, why: only frees memory}
    topicState.endWaitsFor: {survivors: 1, why: only saves time}
    Broker.SetIDWindow: {survivors: 1, why: "gap: a window whose timer is late"}
    idState.endOf: {survivors: 1, why: any time in the past will do}
    idState.endPeriods: {survivors: 4, why: only when memory is freed}
    idState.dropEndedRuns: {survivors: 1, why: a node without runs is like none}
    idState.schedulePeriodEnd: {survivors: 1, why: a second timer changes nothing}
    idState.stopTimer: {survivors: 1, why: a second timer changes nothing}
    idState.isKept: {survivors: 3, why: "an entry at the offset is found before; gap: the order in which a file reads the backlogs of several groups"}
    idState.newFilter: {survivors: 1, why: only saves time}
    topicState.hasBlocker: {survivors: 1, why: "gap: a paused group that has never had a delivery"}
    topicState.watchIdle: {survivors: 1, why: hasBlocker has done the same before}
    groupList.wakeForDelays: {survivors: 1, why: only a needless wake-up}
    topicState.publishDue: {survivors: 1, why: any change of the count will do}
    topicState.publishBlocked: {survivors: 1, why: "gap: the wake-up for the next delayed record"}
    topicState.publishFirst: {survivors: 1, why: any change of the count will do}
    failAttempt: {survivors: 2, why: "a case would need 2,147,483,646 attempts"}
    keyState.leave: {survivors: 1, why: "gap: which partitions a group by key reports as moved"}
    GroupView.First: {survivors: 1, why: "gap: a redelivery at the committed offset"}
    keyCursor.Before: {survivors: 1, why: no two records have the same offset}
    GroupView.pendingByKey: {survivors: 2, why: "no caller stops early; gap: a pending entry after an entry that is not pending"}
    GroupView.pendingIn: {survivors: 3, why: the inner loop ends anyway; choose leaves out the others; no caller stops early}
    member.handsOver: {survivors: 1, why: "gap: a hand-over of 1 ns, and a member of level 2"}
    keyState.endDelivery: {survivors: 6, why: "gap: the count of suspects in flight, and the stored time and claim of an ended delivery"}
    keyState.readyAt: {survivors: 1, why: any time in the past will do}
    keyState.take: {survivors: 4, why: "only capacity; gap: the turn after a call with at most one record, and the exact deadline of a suspect"}
    keyTake.goRound: {survivors: 2, why: only saves time}
    keyTake.takeFirst: {survivors: 8, why: "only capacity; no record fits after one that does not"}
    keyState.nextQueue: {survivors: 1, why: every record has more than one byte}
    topicState.settleByKey: {survivors: 2, why: only needless wake-ups}
    turns.track: {survivors: 1, why: "gap: a call that takes a record before any client has asked when one is due"}
    turns.postpone: {survivors: 2, why: "gap: a record that is due just now, or that is no longer available"}
    Replicated.setPresenceIn: {survivors: 1, why: "gap: a record that the session has taken for a member of another session"}
    member.takeRebalance: {survivors: 1, why: "gap: a member without partitions whose topic or group is deleted"}
    Consumer.Next: {survivors: 4, why: "an early wake-up only takes time; gap: a batch that closes during a wait"}
    topicState.takeByPartition: {survivors: 4, why: "only capacity; no record fits after one that does not; gap: the turn after an empty call"}
    sooner: {survivors: 1, why: "gap: a wait of 1 ms"}
    partition.removeGroup: {survivors: 1, why: the log has no record at its end}
    partition.append: {survivors: 1, why: only frees memory}
    partition.commit: {survivors: 1, why: only frees memory}
    partition.trim: {survivors: 1, why: only frees memory}
    partition.trimOnDisk: {survivors: 3, why: "a whole block only saves time; gap: whether records remain on the disk after a seek or the deletion of a group"}
    Replicated.Begin: {survivors: 4, why: "any change of the count will do; only frees memory; gap: a call without a topic, and a block that an earlier query has read"}
    Replicated.End: {survivors: 2, why: "only saves time; gap: a damaged block that the checkpoint after a call reads"}
    Replicated.LiftLimits: {survivors: 1, why: "only frees memory"}
    Replicated.Quarantine: {survivors: 1, why: "gap: a partition that seems to have moved"}
    partition.useBlocks: {survivors: 1, why: "gap: an operator's call that reads a delayed record and then another block"}
    groupList.isAnyQuarantined: {survivors: 1, why: "gap: exactly which blocks a seek passes without reading them"}
    topicState.checkQuarantine: {survivors: 1, why: "gap: a back-off that ends in the same millisecond"}
    deliveryState.firstRedelivery: {survivors: 1, why: "gap: another record of the partition that is in flight, by key"}
    partition.read: {survivors: 1, why: "gap: another record of the partition that is in flight, by key"}
    keyState.moveWaits: {survivors: 4, why: "the order changes only for times before 1970; gap: the turns of a cluster"}
    Replicated.RepairSeek: {survivors: 1, why: a seek without steps changes nothing}
    Replicated.EstimateNames: {survivors: 6, why: "gap: the estimates for names, counters and windows"}
    Replicated.time: {survivors: 1, why: "gap: the time 0"}
    Replicated.Join: {survivors: 1, why: "gap: a buffer of the exact size"}
    Replicated.claimMember: {survivors: 1, why: "gap: the wake-up after a join that moves no partition"}
    Replicated.dropClaim: {survivors: 1, why: "gap: the wake-up after the claim of an absent member is dropped"}
    Replicated.Poll: {survivors: 1, why: "only groups by key use the number, and they cannot be polled"}
    Replicated.Next: {survivors: 3, why: "gap: the answer to a client with a large buffer, or for a record that is due just now"}
    Replicated.claimDelivery: {survivors: 1, why: "gap: that a group by key stores no claims of partitions"}
    Replicated.StopSend: {survivors: 1, why: "gap: the text of the error"}
    Replicated.dropSenders: {survivors: 1, why: only a needless search for senders}
    group.countStep: {survivors: 1, why: only saves reading the blocks of a window}
    Replicated.Recount: {survivors: 2, why: "gap: the counts of bytes of a copied file"}
    topicState.restore: {survivors: 10, why: "a new broker begins with that time; no unsettled record needs closing; gap: a state whose mark Overfull differs from its records in memory, or with delayed ids but no other data of ids"}
    idState.restore: {survivors: 1, why: only frees memory}
    restoreDeliveries: {survivors: 1, why: "gap: the report of unhandled records of a restored group"}
    topicState.roomFor: {survivors: 2, why: they only end the loop early}
    room.reserve: {survivors: 1, why: no room is left either way}
    senderQueues.reservedAgainst: {survivors: 1, why: "gap: the text of the error"}
    senderQueues.nextAmongBatches: {survivors: 4, why: "only capacity; no two senders have the same number; gap: room for one record"}
    Topic.StartSend: {survivors: 1, why: an early wake-up only takes time}
    topicState.findRoom: {survivors: 1, why: callers ignore the partition if there is no room}
    isPlain: {survivors: 1, why: "gap: a delay of 1 ns"}
    Sender.sendSpecial: {survivors: 1, why: "only a needless search for senders"}
    murmur2: {survivors: 1, why: the array may be longer}
    Broker.newSendBatch: {survivors: 1, why: "gap: that all records of a batch get the same time"}
    sendBatch.needOf: {survivors: 1, why: an empty share only takes time}
    topicState.publishBatch: {survivors: 1, why: only frees memory}
    Sender.Stop: {survivors: 1, why: only a needless search for senders}
    Sender.enqueue: {survivors: 2, why: "only the keys of the map count; any higher number will do"}
    topicState.sendWaiting: {survivors: 1, why: the budget has published all that have room}
    earlier: {survivors: 1, why: no two senders have the same number}
    BackoffAfter: {survivors: 2, why: the bounds only end the loop early}
    group.snapshot: {survivors: 1, why: only capacity}
    table.add: {survivors: 4, why: "gap: the size at which the table grows"}
    table.probe: {survivors: 5, why: any hash and any direction work}
    table.rebuild: {survivors: 3, why: "only the size, and how soon it happens again"}
    Topic.Publish: {survivors: 1, why: any valid offset will do}
    Topic.PublishMany: {survivors: 1, why: only capacity}
    topicState.newGroup: {survivors: 2, why: only capacity}
    topicState.deleteGroup: {survivors: 2, why: "gap: the deletion of a group in quarantine, without a history or another group"}
    topicState.member: {survivors: 1, why: only saves time}
    topicState.finish: {survivors: 1, why: only a needless search for senders}
    topicState.wakeAll: {survivors: 4, why: "no call waits for a deleted topic, and its timers do nothing"}
    deliveryState.describe: {survivors: 1, why: "with one redelivery on the disk, the sum is the same"}
    window.describe: {survivors: 3, why: "no two records have the same offset; gap: the attempts of a record behind a redelivery"}
    Broker.Progress: {survivors: 1, why: "gap: a redelivery behind a record that finds no room among the dead letters"}
    waiter.take: {survivors: 1, why: "gap: a pause of 1 ns"}
    waiter.tryToTake: {survivors: 15, why: "only time and ignored results; gap: Wait before any Next, reused sleepers, a refused record, and room made by a waiting call"}
    topicState.wakeNext: {survivors: 3, why: "needless wake-ups; gap: a record that becomes available just now"}
    group.wakeOwner: {survivors: 5, why: a group by key has no owners; only needless wake-ups}
    group.wakeWatcher: {survivors: 3, why: only frees memory; only needless calls}
    group.wakeHolders: {survivors: 2, why: the loop wakes the same members; only needless calls}
    entryQueue.Less: {survivors: 2, why: no two entries are equal}
    keyState.admit: {survivors: 1, why: "any change of the count will do"}
    keyState.readNext: {survivors: 1, why: "gap: that a checkpoint does not write the record again"}
    window.holdBack: {survivors: 3, why: "only frees memory; gap: the estimate for a new backlog"}
    window.popBacklog: {survivors: 3, why: "only frees memory; the hint only saves reading blocks"}
    Broker.Retain: {survivors: 4, why: "any early time will do; gap: the estimate for a new history"}
    topicState.openHistory: {survivors: 1, why: only the keys of the map count}
    topicState.closeHistoryIfUnused: {survivors: 3, why: "no segment has 1 byte; a late timer finds no history; only frees memory"}
    partition.nextSegment: {survivors: 7, why: "gap: exactly which blocks a seek passes without reading them, and which delivery a damaged block ends"}
    partition.retainedBytesOf: {survivors: 1, why: "gap: a quarantine in the last block of a partition"}
    history.enter: {survivors: 2, why: any higher number and any early time will do}
    history.dropOldSegments: {survivors: 1, why: only saves time}
    history.nextToDrop: {survivors: 1, why: either of two segments of one period will do}
    partition.dropSegment: {survivors: 1, why: only frees memory}
    history.scheduleExpiry: {survivors: 3, why: one more timer finds nothing to drop}
    history.stopTimer: {survivors: 1, why: one more timer finds nothing to drop}
    Replicated.expireHistories: {survivors: 1, why: only saves time}
    budget.evictHistory: {survivors: 2, why: only saves time; no segment has 1 byte}
    history.isLargerThan: {survivors: 1, why: no two topics have the same name}
    Broker.SetPaused: {survivors: 2, why: "any time above 0 will do; gap: a hand-over during a pause"}
    Broker.RetryNow: {survivors: 2, why: only needless wake-ups}
    partition.search: {survivors: 2, why: "only saves time; gap: the entry that is blamed for a damaged block"}
    Broker.Snapshot: {survivors: 3, why: "a move by 0 only takes time; gap: an error of 1 ms, and a broker that closes during a backup after the clock was set"}
    keyState.removePending: {survivors: 1, why: "gap: that a file or a cluster tells the holder of a rejected record at once"}
    partition.trimAfterHead: {survivors: 2, why: a needless trim only takes time}
    topicState.settleByPartition: {survivors: 2, why: "a needless wake-up; gap: a wait that ends at a back-off of 1 ms"}
    deadLetterList.removeID: {survivors: 1, why: only frees memory}
    Broker.EndDelays: {survivors: 3, why: "no record has the number 0; gap: later records that a step in the same millisecond reads again, and a record that is due 1 ms after a clock was set back"}
    delays.newSeries: {survivors: 1, why: any new number will do}
    delays.recordsFrom: {survivors: 4, why: "its callers stop at the same limit; gap: a damaged block directly behind a page"}
    topicState.addDelayed: {survivors: 1, why: only a needless wake-up}
    delays.moveFromRun: {survivors: 2, why: only frees memory; a larger estimate is safe}
    idState.trackDropped: {survivors: 4, why: "a larger estimate is safe; gap: that old ranges also go between the ends of periods"}
    idState.pruneDropped: {survivors: 5, why: "only frees memory; gap: a range exactly at the limit"}
    idState.trackSeek: {survivors: 2, why: "a backlog from the target on has nothing to skip; gap: exactly which records are in doubt after a damaged block"}
    idState.trackDiscards: {survivors: 1, why: only the keys of the map count}
    cloneDropped: {survivors: 1, why: "gap: ranges that change while their snapshot is written"}
    entryHeap.fix: {survivors: 1, why: only saves time}
    entryHeap.remove: {survivors: 1, why: only saves time}
    popLast: {survivors: 1, why: only frees memory}
    GroupView.PendingAt: {survivors: 3, why: "gap: a needless read of the first redelivery, and the order of two pending copies of a record"}
    GroupView.DeadLettersWithID: {survivors: 1, why: no caller stops early}
    idState.forget: {survivors: 2, why: "gap: an id that only a redelivery holds, while a file still has its place as a delayed record"}
    Pending.ComparePosition: {survivors: 2, why: only the sign of the result counts}
    history.isTooLarge: {survivors: 1, why: the first test only saves time}
    dropFromLargest: {survivors: 1, why: any time above 0 will do}
    partition.markSettled: {survivors: 5, why: "only saves time; no segment begins after the last; gap: the stored time of a segment that is still unsettled"}
    history.markAllSettled: {survivors: 1, why: "partition 0 is trimmed first, which does the same"}
    idState.leavePeriod: {survivors: 1, why: "gap: forgetting an id that a salvage has added"}
    delays.findInRuns: {survivors: 1, why: "gap: the id of a delayed record in a damaged block"}
    topicState.removePending: {survivors: 2, why: "only needless wake-ups"}
    partition.record: {survivors: 1, why: "gap: another record of the partition that is in flight, by key"}
    partition.resetFreed: {survivors: 8, why: "gap: a history that begins within a block, during a replay or with damage"}
    partition.countRetained: {survivors: 1, why: "only saves time, because a new history counts again"}
    redeliveredIDs.settle: {survivors: 4, why: "only frees memory; gap: the stored ranges after a redelivery that has no id, or is not the last of its record"}
    topicState.holdID: {survivors: 2, why: "the hint only saves reading blocks; gap: a state whose dead letter has an id, but without other data of ids"}
    Broker.RejectID: {survivors: 2, why: "no pending record has the id, so any position will do"}
    idState.findHeld: {survivors: 2, why: "equal positions are the same record"}
    history.evictForReplay: {survivors: 1, why: "only a replayed partition gets a record beyond its capacity"}
    Replicated.setCall: {survivors: 1, why: "only frees memory"}
    topicState.nextSender: {survivors: 7, why: "both ways find the same sender, so the choice only saves time"}
    topicState.whyBehind: {survivors: 5, why: "gap: the text for a full window, and for a replay without max_bytes"}
    window.findStart: {survivors: 2, why: "the records are sorted, and a record at the limit gives the same result"}
    Replicated.PassedBlocks: {survivors: 1, why: "gap: a partition without blocks before a partition with blocks"}
    window.beginAt: {survivors: 1, why: "gap: the stored marks of a window that begins at the earliest retained record"}
    keyState.hasFullWindow: {survivors: 2, why: "gap: a window with 1,024 entries, of which at most one is in a back-off"}
    View.Bytes: {survivors: 2, why: "gap: ids that have expired before their timer fires"}
    topicState.budgetError: {survivors: 2, why: "no two topics have the same name; gap: a tie in every order of the search"}
    topicState.explainUsage: {survivors: 4, why: "gap: the advice if several causes take bytes"}
    group.deadLettersIn: {survivors: 1, why: "gap: a group that only polls"}
    keyState.admitRedeliveries: {survivors: 1, why: "gap: a redelivery behind a head on a full disk"}
    keyState.seek: {survivors: 1, why: "gap: the links of a redelivery that stays in a large window"}
    takeTimes.restrict: {survivors: 4, why: "gap: the wait that it returns beside a record, or without suspects"}
    deliveryState.dropRedelivery: {survivors: 1, why: "gap: a suspect redelivery that ends without a settlement"}
    entryQueue.add: {survivors: 1, why: "only saves time"}
    groupList.withMost: {survivors: 1, why: "no two groups have the same name"}
    Replicated.ShedBytes: {survivors: 1, why: "no segment has 1 byte"}
    topicState.awaitIDs: {survivors: 3, why: "any change of the count will do; gap: a refused first id, which the tests of machine check"}
    topicState.describeBacklog: {survivors: 1, why: "gap: the advice for a paused group"}
    idState.mayBeForgotten: {survivors: 1, why: "gap: an id that only a redelivery holds"}
    idState.locate: {survivors: 1, why: "callers ignore the place of a delayed record"}
    window.countWindowOnly: {survivors: 1, why: "gap: held-back records in blocks"}
    window.countHeldBack: {survivors: 1, why: "gap: held-back records in blocks"}
    topicState.asksForAll: {survivors: 1, why: "gap: a start in the future"}
    group.hasDueRetry: {survivors: 1, why: "gap: a waiting record that has not failed"}
    idState.markOutdated: {survivors: 2, why: "gap: the estimate for a mark"}
    idState.hasSuccessor: {survivors: 3, why: "gap: a record without an id, a delayed successor, and a damaged block"}
    blockSet.add: {survivors: 1, why: "only the keys of the map count"}
    Replicated.WithoutLimits: {survivors: 3, why: "any other first count will do; gap: the end of its own call"}
    Replicated.Survey: {survivors: 10, why: "32 is tuning; gap: the count of records that decides when ids are rewritten, and the blocks of a log"}
    topicState.quarantineError: {survivors: 1, why: "gap: the home that the error names"}
    topicState.countQueued: {survivors: 9, why: "gap: an empty partition, a replay, and windows with more than 10,000 entries"}
    groupList.countInWindows: {survivors: 2, why: "only the keys of the map count; gap: held-back records in blocks"}
    topicState.endWaitsForHeld: {survivors: 2, why: "gap: an old client, and a redelivery without an id before one with an id"}
    GroupView.rejectable: {survivors: 2, why: "gap: an entry that has not failed, and a redelivery that a copy has put behind a head"}
    member.markRejected: {survivors: 6, why: "gap: a member without rules, a full list, and the estimate"}
    group.mayBeRenumbered: {survivors: 1, why: "gap: the first record after a salvage"}
    GroupView.FindRenumbered: {survivors: 6, why: "gap: several keys and partitions after a salvage"}
    window.countBefore: {survivors: 1, why: "gap: a later entry that stands before an earlier one"}
    topicState.restoreGroup: {survivors: 3, why: "gap: that a member which returns after a restart has a new state"}
    group.restoreWindow: {survivors: 2, why: "only saves time"}
    group.addUnlogged: {survivors: 3, why: "gap: the estimate, and the wake-up of an idle service"}
    Consumer.HasUnlogged: {survivors: 1, why: "gap: a member that is gone"}
    window.displace: {survivors: 3, why: "the displaced record has the lowest offset anyway; gap: a displaced suspect"}
    keyState.removeDisplaced: {survivors: 2, why: "gap: the estimate, and a history beside held-back records in blocks"}
    window.updateHeldFrom: {survivors: 1, why: "gap: a backlog with one record on the disk"}
    window.addToEntries: {survivors: 2, why: "only when the index is built"}
    window.removeFromEntries: {survivors: 4, why: "only when memory is freed"}
    windowIndex.bucket: {survivors: 3, why: "any hash works"}
    entry.indexNumber: {survivors: 3, why: "only saves time"}
    window.entriesWithID: {survivors: 2, why: "only saves time"}
    window.findHeldBack: {survivors: 5, why: "gap: which blocks it reads, and in which order"}
    keyMerge.addEntry: {survivors: 1, why: the search gives the same result for one record}
    topicState.countSkipped: {survivors: 1, why: "only saves time, because a window's records are all before the committed offset"}
    delayList.remove: {survivors: 1, why: only saves time}
    deliveryState.findRedelivery: {survivors: 2, why: "a query causes no quarantine, and the caller asks only for a redelivery that exists"}

broker/event/internal/inspect:
  functions:
    Pending: {survivors: 1, why: choose has the same limit}
    choose: {survivors: 1, why: a longer list is cut afterwards}
    keepFirst: {survivors: 2, why: only saves time}
    groupStatus: {survivors: 1, why: the two times are equal}
    trueFirst: {survivors: 2, why: only the sign counts}
    Find: {survivors: 1, why: the two states are equal}
    lastDeadLetter: {survivors: 2, why: "no two dead letters of a topic have the same delivery number"}
    findDeadLetter: {survivors: 1, why: no two dead letters of a topic have the same delivery number}
    FindStart: {survivors: 1, why: the offsets 0 and 1 are both valid}

broker/event/internal/machine:
  package: {why: it needs the slow tests of files and clusters, tests: [broker/event/internal/machine, broker/file, broker/cluster]}

broker/event/internal/pqueue:
  functions:
    elements.Pop: {survivors: 1, why: only frees memory}

broker/event/internal/protocol:
  package: {why: it needs the slow tests of files and clusters, tests: [broker/event/internal/machine, broker/file, broker/cluster]}

broker/event/internal/sleep:
  package: {why: its survivors depend on the timing of threads, tests: [broker/event, broker/event/internal/core]}

broker/event/internal/snapshot:
  package: {why: "saving, restoring, salvage and repartition need the slow tests of files and copies", tests: [broker/event/internal/snapshot, broker/event/internal/machine, broker/file, broker/admin/transfer]}

broker/event/internal/stored:
  package: {why: most of it needs the slow tests of files, tests: [broker/event/internal/machine, broker/file]}

broker/event/problem:
  functions:
    finder.checkDisk: {survivors: 1, why: callers ignore the result after an error}
    finder.addDeadLetter: {survivors: 1, why: only the first dead letter is used}
    Overdue: {survivors: 1, why: 1 ns is as far below the limit for a late record as 0}
    isHarmlessReplay: {survivors: 1, why: a duration has whole milliseconds}
    finder.checkBytes: {survivors: 2, why: "gap: the exact share of ids"}
    finder.checkPending: {survivors: 3, why: "the first, short list only saves time"}
    finder.windowFull: {survivors: 5, why: "gap: which of two limits the text names"}
    finder.failing: {survivors: 1, why: "only saves a call"}
    finder.holdsUp: {survivors: 3, why: "gap: a call that fails"}
    finder.explainWait: {survivors: 3, why: "gap: the exact conditions of its two sentences"}
    finder.isFailing: {survivors: 1, why: "gap: a long back-off without a failed attempt"}

broker/event/service:
  package: {why: its survivors depend on the timing of threads, tests: [broker/event/service, broker/event]}

broker/message:
  files:
    copy.go: {why: it copies a broker between clusters, tests: [broker/admin/transfer]}
    remote.go: {why: it carries calls to a cluster, tests: [broker/cluster]}

broker/pubsub:
  functions:
    Broker.CreateTopic: {survivors: 1, why: callers ignore the result after an error}
    Broker.Subscribe: {survivors: 1, why: it only frees a context}
    Broker.Drain: {survivors: 1, why: "gap: a handler whose context would end after 1 ns"}
    subscriber.handle: {survivors: 3, why: "no timeout is 1 ns, and without one, no call times out"}
    worker.serve: {survivors: 1, why: it only frees memory}
    Broker.waitForWorkers: {survivors: 3, why: "gap: Close waits for the end of idle goroutines"}

broker/pubsub/disk:
  package: {why: no adapter opens a file of pub-sub, tests: [broker/pubsub/disk]}

broker/pubsub/engine:
  functions:
    Delivery.confirm: {survivors: 3, why: "gap: the field Spare after a confirmation; callers ignore the other two results"}
    Delivery.keepsThread: {survivors: 1, why: "the general way gives the same results, more slowly"}
    Delivery.stepForward: {survivors: 4, why: the general way gives the same results; a back-off of 1 ns is like none}
    Delivery.moveOn: {survivors: 2, why: "the general way gives the same results, more slowly"}
    cursor.isReady: {survivors: 1, why: "the general way gives the same results, more slowly"}
    cursor.changeAfter: {survivors: 1, why: the ids of dead letters only need to ascend}
    cursor.apply: {survivors: 1, why: it only frees memory}
    validText: {survivors: 1, why: a text of exactly the limit stays whole either way}
    Delivery.Settle: {survivors: 1, why: "gap: its warning; the broker and the bindings log it themselves"}
    Delivery.end: {survivors: 1, why: it only frees a timer}
    Delivery.startTimeout: {survivors: 1, why: no timeout is 1 ns}
    New: {survivors: 1, why: no timeout is 1 ns}
    Engine.removeTopics: {survivors: 2, why: it only frees memory}
    cursor.describeRemoval: {survivors: 2, why: "gap: the count in the warning while a redelivery runs"}
    cursor.describeLostRetry: {survivors: 4, why: "gap: the count of dead letters in the warning, and a failure before Close"}
    topic.logDrop: {survivors: 1, why: "gap: the warning for the rest of a minute"}
    topic.flushDrops: {survivors: 1, why: it only frees a timer}
    Engine.ReportUnhandled: {survivors: 1, why: "gap: a report after an empty one"}
    topic.countWaiting: {survivors: 1, why: "gap: the warning for exactly one message"}
    cursor.unsettled: {survivors: 1, why: "gap: the count in the error of WaitIdle after a seek"}
    queue.take: {survivors: 2, why: a wait of at most 1 ns ends at once}
    queue.tryTake: {survivors: 1, why: it only frees memory}
    queue.wake: {survivors: 2, why: a thread that wakes in vain waits again}
    Engine.checkLimits: {survivors: 2, why: "gap: a stored name or dead letter that needs an option"}
    Engine.compare: {survivors: 1, why: "gap: which call gets the warning"}
    topic.state: {survivors: 1, why: it only saves allocations}
    topic.add: {survivors: 2, why: it only frees memory or saves time}
    topic.removeCursor: {survivors: 2, why: "gap: the warning for skipped messages at the end; the timer of a removed cursor wakes nothing"}
    topic.removeSubscription: {survivors: 1, why: a worker skips a cursor that is in its queue twice}
    topic.settle: {survivors: 1, why: a back-off of 1 ns counts as none}
    topic.seek: {survivors: 1, why: only a change of the count matters}
    topic.waitForRoom: {survivors: 1, why: a wait of 1 ns ends at once}
    waitLimit.stop: {survivors: 1, why: it only frees a timer}
    topic.removeIdle: {survivors: 1, why: it only frees memory}
    topic.wakeAll: {survivors: 1, why: it only frees memory}
    topic.backOff: {survivors: 3, why: the needless timer wakes nothing}
    topic.stopBackoff: {survivors: 1, why: a timer that has been replaced does nothing}
    Walk.moveOn: {survivors: 6, why: "the general way gives the same results, more slowly"}
    indexSet.next: {survivors: 1, why: callers ignore the member if none is found}
    topic.trim: {survivors: 1, why: a log of exactly the limit has nothing to remove}
