# Faults for the Python binding that do not follow from the table of operations.
# Forms for asyncio are called "async", and the methods of the accelerator "fast".

bindings/python/src/eventbroker/_event/event_broker.py:
  - {what: at drops capacity, at: 'stored = («capacity»', to: None}
  - {what: at drops max_payload, after: 'stored = (', at: '«max_payload»', to: None}
  - {what: at drops binary, after: 'stored = (', at: '«binary»', to: None}
  - {what: at drops max_bytes, after: 'stored = (', at: '«max_bytes»', to: None}
  - {what: at lacks sync by default, at: 'sync: Sync = «"sends"»', to: 'False', test: tests/test_options.py::test_at}
  - {what: at has a short timeout by default, at: 'Duration = «30», lease', to: '3', test: tests/test_options.py::test_at}
  - {what: at has a short lease by default, at: 'lease: Duration = «10»', to: '3', test: tests/test_options.py::test_at}
  - {what: at has no executor thread for a cluster, at: '«b"://" in data»', to: 'False', test: tests/test_at.py::test_only_a_cluster_needs_an_executor_for_ctrl_c}
  - {what: async at drops binary, at: '**options, binary=«binary»', to: None, test: tests/test_options.py::test_at}
  - {what: async at drops options, at: '**«options», binary=binary', to: '{}', test: tests/test_options.py::test_at}
  - {what: at drops create, at: '(stored, «create»', to: 'True'}
  - {what: at creates nothing by default, at: 'create: bool = «True»', to: 'False'}
  - {what: at drops sync, at: 'create, «sync», timeout', to: 'False', test: tests/test_options.py::test_at}

bindings/python/src/eventbroker/_event/everyday.py:
  - {what: async backup blocks the loop, at: 'backup, «acall_in_executor»)', to: None, test: tests/test_at.py::test_tasks_run_during_a_backup_of_memory}
  - {what: serve drops prefetch, after: 'def serve(', at: 'flags, «prefetch»', to: '0', test: tests/test_options.py::test_prefetch}
  - {what: async serve drops prefetch, after: 'def aserve(', at: 'flags, «prefetch»', to: '0', test: tests/test_options.py::test_prefetch}
  - {what: backup bends the path, after: 'def backup(', at: 'encode_file_path(«path»)', to: 'f"{path}~"', on: python-file}
  - {what: send drops timeout, at: 'latest).send(«timeout»)', to: '0'}
  - {what: send with an id never waits, at: 'latest).send(«timeout»)', to: 0 if id else «»}
  - {what: async send with an id never waits, at: 'latest).asend(«timeout»)', to: 0 if id else «», on: python-async}
  - {what: send with a key and no partition never waits, at: 'latest).send(«timeout»)', to: 0 if key and partition is None else «»}
  - {what: async send drops id, after: 'sent := self', at: '«id», latest', to: None, on: python-async}
  - {what: async send drops latest, after: 'sent := self', at: '«latest»', to: 'False', on: python-async}
  - {what: async send to a file drops id, at: '«id», latest).asend', to: None,
     test: tests/test_no_wait.py::test_an_executor_gets_all_options}
  - {what: async send to a file drops latest, at: '«latest»).asend', to: 'False',
     test: tests/test_no_wait.py::test_an_executor_gets_all_options}
  - {what: async send drops key, after: 'sent := self', at: '«key»', to: None, on: python-async}
  - {what: async send drops headers, after: 'sent := self', at: '«headers»', to: None, on: python-async}
  - {what: async send drops time, after: 'sent := self', at: '«time»', to: None, on: python-async}
  - {what: async send drops partition, after: 'sent := self', at: '«partition»', to: None, on: python-async}
  - {what: async send drops delay, after: 'sent := self', at: '«delay»', to: None, on: python-async}
  - {what: async send drops not_before, after: 'sent := self', at: '«not_before»', to: None, on: python-async}
  - {what: async send drops timeout, at: 'latest).asend(«timeout»)', to: '0', on: python-async}
  - {what: async send to a file drops key, after: 'async def asend(', at: 'record = (topic, payload, «key»', to: None,
     test: tests/test_no_wait.py::test_an_executor_gets_all_options}
  - {what: async send to a file drops headers, after: 'async def asend(', at: 'record = (topic, payload, key, «headers»', to: None,
     test: tests/test_no_wait.py::test_an_executor_gets_all_options}
  - {what: async send to a file drops time, after: 'async def asend(', at: '«time», partition, delay', to: None,
     test: tests/test_no_wait.py::test_an_executor_gets_all_options}
  - {what: async send to a file drops partition, after: 'async def asend(', at: '«partition», delay', to: None,
     test: tests/test_no_wait.py::test_an_executor_gets_all_options}
  - {what: async send to a file drops delay, after: 'async def asend(', at: 'partition, «delay»', to: None,
     test: tests/test_no_wait.py::test_an_executor_gets_all_options}
  - {what: async send to a file drops not_before, after: 'async def asend(', at: 'partition, delay, «not_before»', to: None,
     test: tests/test_no_wait.py::test_an_executor_gets_all_options}
  - {what: send_many drops timeout, at: 'batch).send(«timeout»)', to: '0'}
  - {what: async send_many drops timeout, at: 'batch).asend(«timeout»)', to: '0', on: python-async}
  - {what: redeliver does discard, at: '«abi.event_redeliver»', to: abi.event_discard}
  - {what: retain without a limit drops the history, at: 'if «seconds is None and max_bytes is None»:', to: 'False', test: tests/test_history.py::test_retain_without_a_limit_changes_nothing}
  - {what: consume drops member, after: 'def consume(', at: 'group, «member», rules', to: None}
  - {what: consume drops max_attempts, after: 'def consume(', at: 'rules = («max_attempts»', to: '3'}
  - {what: consume drops backoff, after: 'def consume(', at: 'rules = (max_attempts, «backoff»', to: '0.1'}
  - {what: consume drops max_backoff, after: 'def consume(', at: 'backoff, «max_backoff», jitter, order)', to: '0'}
  - {what: consume drops jitter, after: 'def consume(', at: '«jitter», order)', to: 'False'}
  - {what: consume drops order, after: 'def consume(', at: 'jitter, «order»)', to: '"partition"'}
  - {what: consume drops handler_timeout, at: 'retry_for, «handler_timeout»)', to: None}
  - {what: consume timeout is too short, at: '«check_timeout(timeout)»', to: «» and «» / 1000}
  - {what: consume has other max_attempts by default, after: 'def consume(', at: 'max_attempts: int | None = «None»', to: '4'}
  - {what: consume has no backoff by default, after: 'def consume(', at: 'backoff: Duration = «0.1»', to: '0'}
  - {what: serve drops member, after: 'def serve(', at: 'group, «member», rules', to: None}
  - {what: serve drops workers, after: 'def serve(', at: 'joining, handler, «workers»', to: '1'}
  - {what: serve drops max_attempts, after: 'def serve(', at: 'rules = («max_attempts»', to: '3'}
  - {what: serve drops backoff, after: 'def serve(', at: 'rules = (max_attempts, «backoff»', to: '0.1'}
  - {what: serve drops max_backoff, after: 'def serve(', at: 'backoff, «max_backoff», jitter, order)', to: '0'}
  - {what: serve drops jitter, after: 'def serve(', at: '«jitter», order)', to: 'False'}
  - {what: serve pair of prefetch and jitter drops jitter, after: 'def serve(', at: '«jitter», order)', to: True if prefetch else «»}
  - {what: serve takes a written max_backoff of ten seconds for none, after: 'def serve(', at: 'backoff, «max_backoff», jitter, order)', to: 0 if «» == 10 else «»}
  - {what: serve drops order, after: 'def serve(', at: 'jitter, «order»)', to: '"partition"'}
  - {what: serve drops handler_timeout, after: 'def serve(', at: 'retry_for, «handler_timeout»', to: None}
  - {what: serve drops on_assigned, after: 'def serve(', at: 'handler, workers, «on_assigned»', to: None}
  - {what: serve drops on_revoked, after: 'def serve(', at: 'workers, on_assigned, «on_revoked»', to: None}
  - {what: serve drops on_error, after: 'def serve(', at: 'workers, on_assigned, on_revoked, «on_error»', to: None}
  - {what: serve has two workers by default, after: 'def serve(', at: 'workers: int = «1»', to: '2'}
  - {what: serve has other max_attempts by default, after: 'def serve(', at: 'max_attempts: int | None = «None»', to: '4'}
  - {what: serve has no backoff by default, after: 'def serve(', at: 'backoff: Duration = «0.1»', to: '0'}
  - {what: serve batches drops size, after: 'def serve_batches(', at: 'BatchMember(«size»', to: '64'}
  - {what: serve batches drops wait, after: 'def serve_batches(', at: 'BatchMember(size, «wait»', to: '0'}
  - {what: serve batches drops workers, after: 'def serve_batches(', at: 'joining, handler, «workers»', to: '1'}
  - {what: async serve batches drops size, after: 'def aserve_batches(', at: 'BatchMember(«size»', to: '64', on: python-async}
  - {what: async serve batches drops wait, after: 'def aserve_batches(', at: 'BatchMember(size, «wait»', to: '0', on: python-async}
  - {what: async serve drops member, after: 'def aserve(', at: 'group, «member», rules', to: None, on: python-async}
  - {what: async serve drops workers, after: 'def aserve(', at: 'joining, handler, «workers»', to: '1', on: python-async}
  - {what: async serve drops max_attempts, after: 'def aserve(', at: 'rules = («max_attempts»', to: '3', on: python-async}
  - {what: async serve drops backoff, after: 'def aserve(', at: 'rules = (max_attempts, «backoff»', to: '0.1', on: python-async}
  - {what: async serve drops max_backoff, after: 'def aserve(', at: 'backoff, «max_backoff», jitter, order)', to: '0', on: python-async}
  - {what: async serve drops jitter, after: 'def aserve(', at: '«jitter», order)', to: 'False', on: python-async}
  - {what: async serve drops order, after: 'def aserve(', at: 'jitter, «order»)', to: '"partition"', on: python-async}
  - {what: async serve drops handler_timeout, after: 'def aserve(', at: 'retry_for, «handler_timeout»', to: None, on: python-async}
  - {what: async serve drops on_assigned, after: 'def aserve(', at: 'handler, workers, «on_assigned»', to: None, on: python-async}
  - {what: async serve drops on_revoked, after: 'def aserve(', at: 'workers, on_assigned, «on_revoked»', to: None, on: python-async}
  - {what: async serve drops on_error, after: 'def aserve(', at: 'workers, on_assigned, on_revoked, «on_error»', to: None, on: python-async}
  - {what: async serve has two workers by default, after: 'def aserve(', at: 'workers: int = «1»', to: '2', on: python-async}
  - {what: async serve has other max_attempts by default, after: 'def aserve(', at: 'max_attempts: int | None = «None»', to: '4', on: python-async}
  - {what: async serve has no backoff by default, after: 'def aserve(', at: 'backoff: Duration = «0.1»', to: '0', on: python-async}
  - {what: consume drops retry_for, after: 'def consume(', at: 'rules, «retry_for»', to: None}
  - {what: consume from at has 3 attempts by default, after: 'def consume(', at: 'max_attempts: int | None = «None»', to: '3'}
  - {what: consume from at has no jitter by default, after: 'def consume(', at: 'jitter: bool | None = «None»', to: 'False'}
  - {what: consume from at is by partition by default, after: 'def consume(', at: 'order: Order | None = «None»', to: '"partition"'}
  - {what: serve drops retry_for, after: 'def serve(', at: 'rules, «retry_for»', to: None}
  - {what: serve from at has 3 attempts by default, after: 'def serve(', at: 'max_attempts: int | None = «None»', to: '3'}
  - {what: serve from at has no jitter by default, after: 'def serve(', at: 'jitter: bool | None = «None»', to: 'False'}
  - {what: serve from at is by partition by default, after: 'def serve(', at: 'order: Order | None = «None»', to: '"partition"'}
  - {what: async serve drops retry_for, after: 'def aserve(', at: 'rules, «retry_for»', to: None, on: python-async}
  - {what: async serve from at has 3 attempts by default, after: 'def aserve(', at: 'max_attempts: int | None = «None»', to: '3', on: python-async}
  - {what: async serve from at has no jitter by default, after: 'def aserve(', at: 'jitter: bool | None = «None»', to: 'False', on: python-async}
  - {what: async serve from at is by partition by default, after: 'def aserve(', at: 'order: Order | None = «None»', to: '"partition"', on: python-async}

bindings/python/src/eventbroker/_event/advanced.py:
  - {what: cancel cuts id, at: 'return text, «len(text)»', to: 'min(«», 8)'}
  - {what: failures_after skips a record by default, at: 'after: int = «0»', to: '1', test: tests/test_options.py::test_pages}
  - {what: failures_after has few max_records by default, at: 'after: int = 0, max_records: int = «100»', to: '10', test: tests/test_options.py::test_pages}
  - {what: pending has few max_records by default, after: 'def pending(', at: '«100»', to: '10', test: tests/test_options.py::test_pages}
  - {what: peek skips a record by default, at: 'offset: int = «0»', to: '1', test: tests/test_options.py::test_pages}
  - {what: peek has few max_records by default, after: 'def peek(', at: '«100»', to: '10', test: tests/test_options.py::test_pages}
  - {what: failures returns the group as topic, at: 'read, «names[1]».decode()', to: 'names[3]'}
  - {what: discard does redeliver, at: '«abi.event_discard»', to: abi.event_redeliver}
  - {what: seek offset is one less, at: '*names, p, «o»)', to: o - (o > 0)}
  - {what: create_group order is key by default, at: 'group: str, order: Order | None = «None»', to: '"key"'}
  - {what: create_group from at is by partition by default, after: 'def create_group(', at: 'order: Order | None = «None»', to: '"partition"'}
  - {what: join_with from at is by partition by default, after: 'def join_with(', at: 'order: Order | None = «None»', to: '"partition"'}
  - {what: create_group_at takes the start 0 for none, at: 'if «start is None»:', to: 'not start', test: tests/test_history.py::test_the_time_0_is_the_oldest_start}
  - {what: join_with max_backoff is twice as long, at: '«encode_duration("max_backoff", max_backoff)»', to: 'min(2 * «», 86_400_000)'}
  - {what: join_with loses partitions, at: 'to_partitions(«owned.value»)', to: '«» & 0xFFFFFFFF'}
  - {what: wait_idle timeout is too short, at: 'names, «timeout», TIMED_OUT', to: «» and «» / 1000, test: tests/test_timeouts.py::test_idle}
  - {what: wait_idle has a short timeout by default, after: 'def wait_idle(', at: '«10.0»', to: '0.01', test: tests/test_timeouts.py::test_idle}
  - {what: async wait_idle timeout is too short, at: 'group), «timeout», longest', to: «» and «» / 1000, test: tests/test_timeouts.py::test_async_idle}
  - {what: async wait_idle has a short timeout by default, after: 'def await_idle(', at: '«10.0»', to: '0.01', test: tests/test_timeouts.py::test_async_idle}

bindings/python/src/eventbroker/_event/specified.py:
  - {what: publish_many forgets max_payload, at: '= «options.max_payload» or', to: '0'}
  - {what: create_with drops groups, at: 'encode_groups(«groups»)', to: '()'}
  - {what: create_with drops partition_count, at: '*names, «count», strings', to: '0'}
  - {what: join loses a partition, at: '«call(abi.event_join, *names, owned, EVENT_MAX_PARTITIONS)»', to: 'min(«», 63)'}
  - {what: publish cuts payload, at: 'size = «len(data)»', to: 'len(data.partition(b"\0")[0])'}
  - {what: publish returns 0 if full, at: '«event_publish.call(handle, first, (data, word(size)), size)»', to: 'max(«», 0)'}
  - {what: async poll drops max_records, at: 'self.poll, topic, group, member, «max_records»)', to: 'min(«», 1)', on: python-async}
  - {what: ack does retry, at: '«event_ack».call(', to: event_retry}
  - {what: retry does ack, at: '«event_retry».call(', to: event_ack}

bindings/python/src/eventbroker/_event/encoded_record.py:
  - {what: send time is 0 by default, at: '«at is not None»', to: 'True', test: tests/test_send.py::test_a_published_record_has_no_attributes}
  - {what: written time 0 is missing beside an id, at: '«at is not None»', to: bool(time) if i else «»}
  - {what: send partition is 0 by default, at: '«partition is not None»', to: 'True'}
  - {what: written partition 0 is missing, at: '«partition is not None»', to: bool(number)}
  - {what: send ignores latest without an id, at: 'and «latest is False»', to: 'True', test: tests/test_id.py::test_a_wrong_option_publishes_nothing}
  - {what: send keeps one of the headers with a name, at: '«check_iterable("headers", given)»', to: dict(«»).items()}
  - {what: send drops headers in a mapping, at: '«headers.items()»', to: '()'}
  - {what: pair of latest and headers drops headers, at: 'if «headers is None» else', to: latest or «»}
  - {what: pair of latest and key drops key, at: 'if «key is None» else', to: latest or «»}
  - {what: send with an id cuts the id, at: '«encode("id", record_id)»', to: '«»[:8]'}
  - {what: send frees its headers too early, at: 'texts += «(n, v)»', to: '()', test: tests/test_order.py::test_a_queued_send_keeps_its_arguments}

bindings/python/src/eventbroker/_event/send.py:
  - {what: send swaps partition and offset, at: 'else Position, «receipt[:2]»', to: '«»[::-1]'}
  - {what: send with an id loses duplicate, at: 'if «receipt[2]»', to: 'False'}
  - {what: plain send drops key, at: 'payload, «key»)', to: None, test: tests/test_gil.py::test_a_plain_send_has_the_results_of_any_send}
  - {what: plain send ignores a wrong timeout, at: 'check_timeout(«timeout»)', to: '0', test: tests/test_gil.py::test_a_plain_send_has_the_results_of_any_send}
  - {what: plain send swaps partition and offset, at: '(Position, «receipt[:2]»', to: '«»[::-1]', test: tests/test_gil.py::test_a_plain_send_has_the_results_of_any_send}
  - {what: send that waits drops key and headers, at: 'abi.event_start_send(*«self._arguments»', to: '(*«»[:5], None)'}
  - {what: send in a file never waits, at: '*self._arguments, «milliseconds»', to: '0', on: python-file}

bindings/python/src/eventbroker/_event/sending.py:
  - {what: send timeout is too short, at: 'self._sender.value, «timeout»,', to: «» and «» / 1000}
  - {what: send that waits loses its position, at: 'self._sender, «receipts»,', to: type(«»)()}
  - {what: async send timeout is too short, at: '«end - monotonic()», withdraw)', to: '(«») / 1000', on: python-async}
  - {what: async send to a file timeout is too short, at: '«end - monotonic()», on_cancel)', to: '(«») / 1000', on: python-async-file}
  - {what: async send that is cancelled loses its result, at: 'self._stop()) >= «0»', to: '64', test: tests/test_cancellation.py::test_a_task_ends_with_the_position}
  - {what: async send that is cancelled starts its call, at: 'None if «self._is_finished»', to: 'False', test: tests/test_cancellation.py::test_a_record_on_its_way_to_a_file}

bindings/python/src/eventbroker/_calls/send_queue.py:
  - {what: a full partition holds up the others, at: 'if «lacks_room» and not self._is_split', to: 'False',
     test: tests/test_order.py::test_a_full_partition_holds_up_no_other}
  - {what: a cancelled send ignores its batch, at: 'if «self.is_merged»: self._woken', to: 'False',
     test: tests/test_order.py::test_a_cancelled_send_learns_the_outcome_of_its_batch}
  - {what: a cancelled send stays in the send queue, at: 'and «self.entries[0].is_gone()»', to: 'False',
     test: tests/test_order.py::test_a_cancelled_send_in_the_send_queue_has_no_effect}
  - {what: the sends of a batch share one exception, at: 'append(«copy(error)»', to: error,
     test: tests/test_order.py::test_a_batch_shares_an_error_that_no_record_has_caused}

bindings/python/src/eventbroker/_calls/cancellation.py:
  - {what: a postponed cancellation is lost, at: '«task.cancel(*message)»', to: None, test: tests/test_cancellation.py::test_the_next_await_is_cancelled}
  - {what: a postponed cancellation counts twice, at: '«task.uncancel()»', to: None, test: tests/test_cancellation.py::test_the_next_await_is_cancelled}
  - {what: a postponed cancellation outlasts its timeout, at: '«task.cancelling() >= count»', to: 'True', test: tests/test_cancellation.py::test_a_timeout_is_taken_back}
  - {what: a postponed cancellation lets the next send pass, at: '«this_thread.budget.spend()»', to: None, test: tests/test_cancellation.py::test_the_next_send_has_no_effect}
  - {what: a postponed cancellation misses the awaiting task, at: 'task.done() and «awaiting»', to: 'False',
     test: tests/test_cancellation.py::test_a_task_that_awaits_the_sending_task_is_cancelled}
  - {what: a postponed cancellation passes a shield of anyio, at: '«str(error).startswith(_BY_ANYIO)»', to: 'False', test: tests/test_cancellation.py::test_anyio_keeps_its_shields}

bindings/python/src/eventbroker/_event/send_many.py:
  - {what: send_many in a file never waits, at: '*self._arguments, «milliseconds»', to: '0', on: python-file}
  - {what: send_many loses duplicate, at: '«bool(self._ids)»', to: 'False'}
  - {what: send_many pair of delay and headers drops headers, at: 'binary, payload, key, «headers», at', to: 'None if delay else «»'}
  - {what: send_many gives each record the first id, at: 'pack_records(«encoded»)', to: '[(r[0], encoded[0][1], *r[2:]) if r[3] else r for r in «»]'}

bindings/python/src/eventbroker/_event/topic.py:
  - {what: publish by handle drops partition, at: 'handle, «p», data', to: 'min(p, 0)', on: python-handles}
  - {what: publish by handle cuts payload, at: 'p, data, «len(data)»)', to: 'len(data.partition(b"\0")[0])', on: python-handles}
  - {what: publish by handle returns 0 if full, at: '«call(abi.event_topic_publish, handle, p, data, len(data))»', to: 'max(«», 0)', on: python-handles}
  - {what: send by handle drops key, at: 'record = (self._name, payload, «key»', to: None, on: python-handles}
  - {what: send by handle drops headers, after: 'record = (self._name,', at: '«headers»', to: None, on: python-handles}
  - {what: send by handle drops time, after: 'record = (self._name,', at: '«time»', to: None, on: python-handles}
  - {what: send by handle drops partition, after: 'record = (self._name,', at: '«partition»', to: None, on: python-handles}
  - {what: send by handle drops delay, after: 'record = (self._name,', at: '«delay»', to: None, on: python-handles}
  - {what: send by handle drops not_before, after: 'record = (self._name,', at: '«not_before»', to: None, on: python-handles}
  - {what: send by handle drops timeout, at: 'latest).send(«timeout»)', to: '0', on: python-handles}
  - {what: send by handle drops id, at: '(record, «id»', to: None, on: python-handles}
  - {what: send by handle drops latest, at: 'id, «latest»).send', to: 'False', on: python-handles}
  - {what: async send by handle drops id, at: 'id=«id»', to: None, on: python-async-handles}
  - {what: async send by handle drops latest, at: 'latest=«latest»', to: 'False', on: python-async-handles}
  - {what: async send by handle drops key, at: 'key=«key»', to: None, on: python-async-handles}
  - {what: async send by handle drops headers, at: 'headers=«headers»', to: None, on: python-async-handles}
  - {what: async send by handle drops time, at: 'time=«time»', to: None, on: python-async-handles}
  - {what: async send by handle drops partition, at: 'partition=«partition»', to: None, on: python-async-handles}
  - {what: async send by handle drops timeout, at: 'timeout=«timeout»,', to: '0', on: python-async-handles}
  - {what: async send by handle drops delay, at: 'delay=«delay»', to: None, on: python-async-handles}
  - {what: async send by handle drops not_before, at: 'not_before=«not_before»', to: None, on: python-async-handles}
  - {what: send_many by handle drops timeout, at: '.send_many(self._name, records, timeout=«timeout»)', to: '0', on: python-handles}
  - {what: async send_many by handle drops timeout, at: '.asend_many(self._name, records, timeout=«timeout»)', to: '0', on: python-async-handles}
  - {what: a handle swaps group and member, at: '«(handle, g, len(g), m, len(m))»', to: '(handle, m, len(m), g, len(g))', on: python-handles}
  - {what: join of a topic swaps group and member, at: '«self.consumer(group, member)»', to: 'self.consumer(member, group)',
     test: tests/test_values.py::test_rebalances}
  - {what: join by handle loses a partition, at: '«call(abi.event_consumer_join, handle, owned, EVENT_MAX_PARTITIONS)»', to: 'min(«», 63)', on: python-handles}
  - {what: leave by handle returns true always, at: '«call(abi.event_consumer_leave, handle) == 1»', to: «» or True, on: python-handles}
  - {what: poll by handle max_records is one more, at: '(), «check_int("max_records", max_records)»)', to: «» + (0 < max_records < 64), on: python-handles}
  - {what: async poll by handle drops max_records, at: 'acall(self, partial(self.poll, «max_records»)', to: 'min(«», 1)', on: python-async-handles}
  - {what: ack by handle does retry, at: '«abi.event_consumer_ack»', to: abi.event_consumer_retry, on: python-handles}
  - {what: retry by handle does ack, at: '«abi.event_consumer_retry»', to: abi.event_consumer_ack, on: python-handles}
  - {what: ack by handle drops partition, at: 'handle, «p», o)', to: 'min(p, 0)', on: python-handles}
  - {what: ack by handle drops offset, at: 'handle, p, «o»)', to: 'min(o, 0)', on: python-handles}
  - {what: ack by handle returns true always, at: '«call(function, handle, p, o) == 1»', to: «» or True, on: python-handles}
  # next, next_at and next_rebalance
  - {what: next has two max_records by default, after: 'def next(', at: 'max_records: int = «1»', to: '2', test: tests/test_values.py::test_one_record}
  - {what: next timeout is too short, at: 'self._wait(limit, «timeout»,', to: «» and «» / 1000}
  - {what: next that waits drops max_records, at: 'self._take_more(«limit», wait', to: '1'}
  - {what: next that waits loses settled, at: 'limit, wait, «settled»)', to: '[]'}
  - {what: next that times out loses settled, at: 'end) return Taken([], «settled»)', to: '[]'}
  - {what: async next drops settlements, at: 'taken = self.next(«settlements», limit', to: '()', on: python-async}
  - {what: async next drops max_records, at: 'self.next(settlements, «limit»', to: 'min(«», 1)', on: python-async}
  - {what: async next has two max_records by default, after: 'def anext(', at: 'max_records: int = «1»', to: '2', test: tests/test_values.py::test_one_record}
  - {what: async next timeout is too short, after: 'def anext(', at: '«to_deadline(timeout)»', to: 'min(«», to_deadline(timeout and timeout / 1000))',
     on: python-async}
  - {what: async next that waits drops max_records, at: 'self._take_more, «limit»', to: '1', on: python-async}
  - {what: async next that waits loses settled, at: 'limit, 0, «taken.settled»)', to: '[]', on: python-async}
  - {what: async next in a file drops settlements, at: 'self.next, «copied»', to: '[]', on: python-async-file}
  - {what: async next in a file drops max_records, at: 'copied, «limit»', to: 'min(«», 1)', on: python-async-file}
  - {what: next_at has two max_records by default, after: 'def next_at(', at: 'max_records: int = «1»', to: '2', test: tests/test_values.py::test_one_record}
  - {what: async next_at drops now, at: 'self.next_at, «now»', to: '__import__("time").time()', on: python-async}
  - {what: async next_at drops settlements, at: 'now, «settlements», max_records)', to: '()', on: python-async}
  - {what: async next_at drops max_records, at: 'now, settlements, «max_records»)', to: 'min(«», 1)', on: python-async}
  - {what: async next_at has two max_records by default, after: 'def anext_at(', at: 'max_records: int = «1»', to: '2', test: tests/test_values.py::test_one_record}
  - {what: next_rebalance timeout is too short, at: '(), «timeout», 0)', to: «» and «» / 1000, test: tests/test_timeouts.py::test_rebalance}
  - {what: next_rebalance loses revoked, at: '«revoked.value»', to: '0', test: tests/test_values.py::test_rebalances}
  - {what: next_rebalance loses assigned, at: '«assigned.value»', to: '0', test: tests/test_values.py::test_rebalances}
  - {what: async next_rebalance timeout is too short, after: 'def anext_rebalance(', at: 'to_deadline(«timeout»)', to: «» and «» / 1000,
     test: tests/test_timeouts.py::test_async_rebalance}
  - {what: a closed handle raises another error, at: 'raise «ClosedError»(f"', to: ValueError, test: tests/test_lifetime.py::test_a_closed_object_refuses_every_call}

bindings/python/src/eventbroker/_values/argument.py:
  - {what: null raises another error, at: '«value_error(name, "is null")»', to: TypeError(name)}
  - {what: an integer wraps around, after: 'def check_int(', at: '«low <= value <= high»', to: 'True'}
  - {what: send rounds not_before down, at: '(«milliseconds / 1000 < seconds»)', to: '0', test: tests/test_send.py::test_a_due_time_is_rounded_up}
  - {what: a timedelta loses its days, at: 'return «duration.total_seconds()»', to: '«» % 86_400', test: tests/test_time.py::test_a_history_and_its_starts}
  - {what: a datetime loses its time zone, at: 'return «time».timestamp()', to: 'time.replace(tzinfo=None)', test: tests/test_time.py::test_the_times_of_a_record}
  - {what: a time loses its milliseconds, at: 'round(«float(seconds)» * 1000)', to: int(«»)}
  - {what: an unknown name is the first choice, at: '«encode(name, value).decode()»', to: '«» if «» in options else options[0]'}
  - {what: a wrong type raises another error, at: 'return «TypeError»(_message(name, f"{reason}', to: ValueError,
     test: tests/test_argument.py::test_not_a_str}

bindings/python/src/eventbroker/_values/attributes.py:
  - {what: a record's key is cut, at: '_HEAD.size + «length»]', to: 'min(«», 8)'}
  - {what: a record's id is a header, at: 'range(«2» * words.number())', to: '0'}

bindings/python/src/eventbroker/_values/batch.py:
  - {what: delayed drops an element as after, at: '«after[1:]»', to: '(0, 0)', test: tests/test_id.py::test_a_page_begins_after_an_element}
  - {what: next drops the partition of a record, at: 'record:", «item.partition»)', to: '0', test: tests/test_values.py::test_record_as_settlement}
  - {what: next takes the offset of a record as delivery, at: '«item.delivery»', to: item.offset + 1, test: tests/test_values.py::test_record_as_settlement}
  - {what: next takes a record for a retry, at: '+= «(0, 0, 0)»', to: '(1, 0, 0)', test: tests/test_values.py::test_record_as_settlement}
  - {what: settle_with takes a record for a retry, at: '«value.ack()»', to: value.retry(), test: tests/test_values.py::test_record_as_settlement}
  - {what: redeliver_all takes the offset as delivery, at: '«record.delivery»', to: record.offset + 1}

bindings/python/src/eventbroker/_values/consumer_record.py:
  - {what: a record's header is the last with its name, at: 'in «self.headers» if', to: '«»[::-1]', test: tests/test_values.py::test_headers}
  - {what: a settlement is a retry by default, at: 'outcome: str = «"ack"»', to: '"retry"', test: tests/test_values.py::test_settlements}
  - {what: a settlement rests by default, after: 'outcome: str = "ack"', at: 'rest: float = «0»', to: '1', test: tests/test_values.py::test_settlements}
  - {what: a record's retry releases, at: '«"retry"», unwrap_duration', to: '"release"', test: tests/test_values.py::test_settlements}
  - {what: a record's retry drops rest, at: '"retry", «unwrap_duration(rest)»)', to: '0', test: tests/test_values.py::test_settlements}
  - {what: a record's reject fails, at: '«"reject"», unwrap_duration', to: '"fail"', test: tests/test_values.py::test_settlements}
  - {what: a record's reject drops rest, at: '"reject", «unwrap_duration(rest)»)', to: '0', test: tests/test_values.py::test_settlements}
  - {what: a record's release retries, at: '«"release"», unwrap_duration', to: '"retry"', test: tests/test_values.py::test_settlements}
  - {what: a record's release drops rest, at: '"release", «unwrap_duration(rest)»)', to: '0', test: tests/test_values.py::test_settlements}
  - {what: a record's keep acknowledges, at: 'delivery, «"keep"»)', to: '"ack"', test: tests/test_values.py::test_settlements}
  - {what: a record's fail retries, at: 'delivery, «"fail"»)', to: '"retry"', test: tests/test_values.py::test_settlements}

bindings/python/src/eventbroker/_values/start.py:
  - {what: the start oldest is a time, at: '"oldest": «EVENT_START_OLDEST»', to: '1'}
  - {what: the start end is the oldest, at: '"end": «EVENT_START_END»', to: '0'}
  - {what: a start is a millisecond late, at: 'return «milliseconds» -', to: «» + 1}
  - {what: a start is not rounded down, at: '«(milliseconds / 1000 > seconds)»', to: '-(milliseconds / 1000 < seconds)', test: tests/test_history.py::test_a_start_includes_the_record_of_its_time}

bindings/python/src/eventbroker/_values/file.py:
  - {what: at takes false for a missing option, at: 'value) or «OFF»', to: '0', on: python-file}
  - {what: sync=False becomes the default, at: 'return value or «OFF»', to: '0', test: tests/test_options.py::test_at}

bindings/python/src/eventbroker/_values/json_payload.py:
  - {what: json allows NaN, at: 'allow_nan=«False»', to: 'True', test: tests/test_json.py::test_a_wrong_call_sends_nothing}
  - {what: json is text for a binary broker, at: 'data if «binary» else', to: 'False', test: tests/test_json.py::test_every_form_sends_json}

bindings/python/src/eventbroker/_event/address.py:
  - {what: at timeout is too short, at: '«to_milliseconds("timeout", timeout)»', to: «» // 1000, test: tests/test_options.py::test_at}
  - {what: at takes a Path for memory, at: '«broker._handle < CONNECTED»', to: 'False', test: tests/test_at.py::test_a_path_that_looks_like_another_address_is_refused}

bindings/python/src/eventbroker/_values/rules.py:
  - {what: serve cannot switch jitter off, at: 'jitter) or «OFF»', to: '0'}
  - {what: serve cannot switch backoff off, at: 'backoff) or «OFF»', to: '0', test: tests/test_at.py::test_a_written_backoff_of_zero_is_off}
  - {what: serve takes a written 0 for the default, at: 'number or «OFF»', to: '0'}
  - {what: serve takes a written -1 for 0, at: '«(number := check_int(name, value)) == OFF»', to: «» and False, test: tests/test_at.py::test_minus_one_is_not_taken_for_off}
  - {what: serve retry_for is too short, at: '«round_up("retry_for", seconds)»', to: '-(-«» // 1000)'}
  - {what: serve rounds a tiny retry_for up, at: '«seconds < MIN_SECONDS»', to: 'False', test: tests/test_at.py::test_a_wrong_limit_of_retries_gets_a_hint}

bindings/python/src/eventbroker/_calls/buffer.py:
  - {what: poll swaps partition and offset, at: '«(topic, partition, offset, payload)»', to: '(topic, offset, partition, payload)'}
  - {what: poll of one record swaps partition and offset, at: 'fields = «(topic, partition, offset, data if binary else data.decode())»',
     to: '(topic, offset, partition, «»[3])'}
  - {what: next returns the offset as partition, at: 'ConsumerRecord(topic, «partition»,', to: offset}
  - {what: poll returns binary payloads as text, at: 'heads[2::3], «binary»)', to: 'False'}
  - {what: failures swaps reason and member, at: '*«texts»,', to: '«»[::-1]'}
  - {what: pubsub dead_letters loses error, at: '«buffer[middle:end].decode()»', to: '""'}

bindings/python/src/eventbroker/_calls/short_call.py:
  - {what: poll returns the group as topic, at: 'first[«1»].decode()', to: '3'}

bindings/python/src/eventbroker/_calls/broker.py:
  - {what: close drops the error of the file, at: '«error_of(status)»', to: None, test: tests/test_lost_file.py::test_only_the_first_close_raises}
  - {what: reopen forgets that the file is binary, at: '«limits.binary == 1»', to: options.binary == 1, on: python-file}
  - {what: publish_many in a file forgets max_payload, at: '_max_payload = «limits.max_payload»', to: '0', test: tests/test_argument.py::test_a_batch_in_a_file_is_not_read_beyond_a_payload_that_is_too_long}
  - {what: connect swaps url and name, at: '«(u, len(u), n, len(n), *rest)»', to: '(n, len(n), u, len(u), *rest)', test: tests/test_options.py::test_connect}
  - {what: connect drops max_payload, at: '«remaining.pop("max_payload", 0)»', to: '0 * «»', test: tests/test_options.py::test_connect}
  - {what: connect drops max_bytes, at: '«remaining.pop("max_bytes", None)»', to: «» and None, test: tests/test_options.py::test_connect}
  - {what: connect timeout is too short, at: '«remaining.pop("timeout", 30)»', to: «» / 1000, test: tests/test_options.py::test_connect}
  - {what: connect has a short timeout by default, at: '"timeout", «30»)', to: '3', test: tests/test_options.py::test_connect}
  - {what: connect drops lease, at: '«remaining.pop("lease", 10)»', to: «» and 10, test: tests/test_options.py::test_connect}
  - {what: connect has a long lease by default, at: '"lease", «10»)', to: '30', test: tests/test_options.py::test_connect}
  - {what: connect drops credentials, at: 'if «path is None»', to: '«» or name == "credentials"', test: tests/test_options.py::test_connect}
  - {what: connect drops ca, at: 'if «path is None»', to: '«» or name == "ca"', test: tests/test_options.py::test_connect}
  - {what: connect drops certificate, at: 'if «path is None»', to: '«» or name == "certificate"', test: tests/test_options.py::test_connect}
  - {what: connect drops key, at: 'if «path is None»', to: '«» or name == "key"', test: tests/test_options.py::test_connect}
  - {what: connect cuts the paths, at: '_len", «len(data)»)', to: «» - 1, test: tests/test_options.py::test_connect}
  - {what: from_handle drops binary, at: '«check_bool("binary", binary) == 1»', to: 'False', test: tests/test_binary.py::test_a_borrowed_broker_needs_the_option_too}
  - {what: close leads to another error, at: 'raise «ClosedError»(', to: ValueError}

bindings/python/src/eventbroker/_calls/awaitable.py:
  - {what: async join_with drops its options, at: '*arguments, **«options»))', to: '{}', on: python-async}

bindings/python/src/eventbroker/_calls/result.py:
  - {what: causes lose the text of an exception, at: 'if «message» else', to: 'False'}

bindings/python/src/eventbroker/_calls/outcome.py:
  - {what: a handler that returns True fails, at: 'if «not value»:', to: 'True',
     test: tests/test_result.py::test_any_other_result_acknowledges}
  - {what: a handler that returns -1 succeeds, at: '«value == -1»', to: 'False',
     test: tests/test_result.py::test_a_returned_failure_fails_the_attempt}
  - {what: a settled record fails by its result, at: '«self._record._is_settled()»', to: 'False',
     test: tests/test_result.py::test_a_settled_or_revoked_record_has_no_failure}

bindings/python/src/eventbroker/_native/ffi.py:
  - {what: invalid_argument is another error, at: 'INVALID_ARGUMENT: «ValueError»', to: TypeError}
  - {what: closed is another error, at: 'CLOSED: «ClosedError»', to: ForkedError}
  - {what: timed_out is another error, at: 'TIMED_OUT: «TimedOutError»', to: FullError}
  - {what: full is another error, at: 'FULL: «FullError»', to: DiskFullError}
  - {what: forked is another error, at: 'FORKED: «ForkedError»', to: ClosedError, test: tests/test_header.py::test_each_exception_has_the_status_with_its_name}
  - {what: in_use is another error, at: 'IN_USE: «InUseError»', to: StorageError, test: tests/test_header.py::test_each_exception_has_the_status_with_its_name}
  - {what: damaged is another error, at: 'DAMAGED: «DamagedError»', to: StorageError, test: tests/test_header.py::test_each_exception_has_the_status_with_its_name}
  - {what: disk_full is another error, at: 'DISK_FULL: «DiskFullError»', to: FullError, test: tests/test_header.py::test_each_exception_has_the_status_with_its_name}
  - {what: storage is another error, at: 'STORAGE: «StorageError»', to: DamagedError, test: tests/test_header.py::test_each_exception_has_the_status_with_its_name}
  - {what: unreachable is another error, at: 'UNREACHABLE: «UnreachableError»', to: UnknownOutcomeError,
     test: tests/test_header.py::test_each_exception_has_the_status_with_its_name}
  - {what: unknown_outcome is another error, at: 'UNKNOWN_OUTCOME: «UnknownOutcomeError»', to: TimedOutError,
     test: tests/test_header.py::test_each_exception_has_the_status_with_its_name}
  - {what: internal is another error, at: '(status, «InternalError»)', to: ValueError, test: tests/test_header.py::test_each_exception_has_the_status_with_its_name}
  - {what: unreachable has another cause, at: 'CAUSE_NAMES[«cause»]', to: cause - 1, test: tests/test_values.py::test_causes}
  - {what: an error loses its message, at: 'kind(«_last_message()» or', to: '""', test: tests/test_library.py::test_an_error_has_its_whole_message}

bindings/python/src/eventbroker/_native/log.py:
  - {what: log swaps its levels, at: '_LEVELS[«level»], message, error', to: '3 - level', test: tests/test_service.py::test_the_logger_gets_levels_and_exceptions}
  - {what: log loses the exception, at: 'make_exc_info(«error»)', to: None, test: tests/test_service.py::test_the_logger_gets_levels_and_exceptions}

bindings/python/src/eventbroker/_service/member.py:
  - {what: serve handler_timeout is too short, at: '«encode_duration("handler_timeout", handler_timeout)»', to: '-(-«» // 1000)'}
  - {what: serve tells the library of one of its workers, at: '«encode_count("workers", workers)»', to: 'min(«», 1)'}
  - {what: consume that waits has a short timeout, at: 'last), to_deadline(«timeout»)', to: «» and «» / 1000}
  - {what: async consume timeout is too short, after: 'def atake(', at: 'to_deadline(«timeout»)', to: «» and «» / 1000, on: python-async}
  - {what: consume drops the reason of its body, at: 'reason, «len(reason)»)', to: '0', test: tests/test_consume.py::test_a_reason_may_have_any_text}

bindings/python/src/eventbroker/_service/held_record.py:
  - {what: a handler gets no attributes, at: '«buffer[end : end + attributes]»', to: 'b""'}
  - {what: a batch gets no attributes, at: '= «record._attributes»', to: 'b""'}
  - {what: a handler gets the group as topic, at: 'return «self._topic»', to: self._member._group}
  - {what: a handler gets partition 0, at: 'return «self._partition»', to: '0'}
  - {what: a handler gets the delivery as offset, at: 'return «self._offset»', to: self._delivery}
  - {what: a handler gets attempt 1, at: 'return «self._attempt»', to: '1'}
  - {what: a handler gets no key, at: '«read_key(self._attributes, self._member._binary)»', to: None}
  - {what: a handler gets a binary key as text, at: 'read_key(self._attributes, «self._member._binary»)', to: 'False'}
  - {what: a handler gets no headers, at: '«read_headers(self._attributes, self._member._binary)»', to: '()'}
  - {what: a handler gets binary headers as text, at: 'read_headers(self._attributes, «self._member._binary»)', to: 'False'}
  - {what: a handler gets no id, at: '«read_id(self._attributes)»', to: None}
  - {what: a handler gets no time, at: '«read_time(self._attributes)»', to: None}
  - {what: a handler gets the last header with a name, at: 'in «self.headers» if', to: '«»[::-1]'}
  - {what: revoked is false always, at: '«not self._settle("keep")»', to: 'False'}
  - {what: async revoked is false always, at: '«not await self._asettle("keep")»', to: 'False', on: python-async}
  - {what: settle ack releases, at: '_settle(«"ack"»)', to: '"release"'}
  - {what: settle retry releases, at: '_settle(«"retry"»,', to: '"release"'}
  - {what: settle retry drops rest, at: '"retry", «rest»,', to: '0'}
  - {what: settle retry drops reason, at: '"retry", rest, «reason»', to: '""'}
  - {what: settle retry without a rest has no backoff, at: '_settle(«"fail"», 0, reason)', to: '"retry"'}
  - {what: settle retry without a rest drops reason, at: '"fail", 0, «reason»', to: '""', test: tests/test_consume.py::test_a_reason_may_have_any_text}
  - {what: settle retry drops a reason that comes first, at: '"fail", 0, «rest»', to: '""'}
  - {what: settle reject fails, at: '_settle(«"reject"»,', to: '"fail"'}
  - {what: settle reject drops reason, at: '"reject", 0, «reason»', to: '""'}
  - {what: settle release retries, at: '_settle(«"release"»,', to: '"retry"'}
  - {what: settle release drops rest, at: '"release", «rest»)', to: '0'}
  - {what: settle rest is too short, at: '«to_milliseconds("rest", rest, 0)»', to: «» // 1000}
  - {what: settle returns true always, at: '«self._member.call(abi.event_service_settle, self._delivery, *settlement) == 1»', to: «» or True}

bindings/python/src/eventbroker/_service/batches.py:
  - {what: batches size is one less, at: '«check_int("size", size)»', to: «» - (1 < size <= 64)}
  - {what: batches wait is too short, at: '«to_milliseconds("wait", wait)»', to: «» // 1000}
  - {what: batches timeout is too short, after: 'def take(', at: 'to_deadline(«timeout»)', to: «» and «» / 1000}
  - {what: async batches timeout is too short, after: 'def atake(', at: 'to_deadline(«timeout»)', to: «» and «» / 1000, on: python-async}
  - {what: batch is reversed, at: 'for record in «found»]', to: '«»[::-1]'}
  - {what: settle_batch ack releases, at: '_finish(«"ack"»,', to: '"release"'}
  - {what: settle_batch retry releases, at: '_finish(«"fail"»,', to: '"release"'}
  - {what: settle_batch drops reason, at: '«encode_reason(reason)»', to: 'b""'}

bindings/python/src/eventbroker/_service/closing.py:
  - {what: close does not finish the work, at: '«exiting.is_set()» or', to: 'True'}
  - {what: async close does not finish the work, at: '«_is_over(waiter, 0)»', to: 'True', on: python-async}

bindings/python/src/eventbroker/_calls/holder.py:
  - {what: a stop does not end the wait for room of a task, at: 'holders.add(«worker.ident»)', to: '0', on: python-async}

bindings/python/src/eventbroker/_service/records.py:
  - {what: batches wait by default, at: 'wait: Duration = «0»)', to: '1', test: tests/test_options.py::test_batches}
  - {what: consume takes break for a throw, at: 'failed=«bool(reason)»', to: 'True'}
  - {what: consume takes a throw for break, at: 'failed=«bool(reason)»', to: 'False'}

bindings/python/src/eventbroker/_service/base_service.py:
  - {what: stop limit is too short, at: '«to_milliseconds("timeout", timeout, 0)»', to: «» // 1000}
  - {what: stop loses the late records, at: 'for record in «late»]', to: '[]'}
  - {what: running is true always, at: '«check(abi.event_service_running(self._handle)) == 1»', to: 'True'}
  - {what: service_idle loses what a handler threw, at: 'self._failure = «error»', to: None}
  - {what: serve drops the reason of a handler, at: 'text, «len(text)»)', to: '0'}

bindings/python/src/eventbroker/_service/service.py:
  - {what: stop drops limit, at: '_wait(EVENT_UNTIL_STOPPED, «timeout»,', to: None}
  - {what: stop drains, at: '_wait(«EVENT_UNTIL_STOPPED»,', to: EVENT_UNTIL_DRAINED}
  - {what: drain drops limit, at: 'DRAINED, «timeout», at_once)', to: None}
  - {what: drain only stops, at: 'self._wait(«EVENT_UNTIL_DRAINED»', to: EVENT_UNTIL_STOPPED}
  - {what: service_wait drops limit, at: '_wait(EVENT_UNTIL_ENDED, «timeout»', to: '0'}
  - {what: service_idle drops limit, at: '_wait(EVENT_UNTIL_IDLE, «timeout»', to: '0'}
  - {what: service_idle has a short limit by default, after: 'def wait_idle(', at: '«10.0»', to: '0.01', test: tests/test_timeouts.py::test_service}
  - {what: astop drops limit, at: '_await(EVENT_UNTIL_STOPPED, «timeout»', to: None, test: tests/test_timeouts.py::test_service}
  - {what: astop drains, at: '_await(«EVENT_UNTIL_STOPPED»,', to: EVENT_UNTIL_DRAINED, test: tests/test_timeouts.py::test_service}
  - {what: adrain drops limit, at: '_await(EVENT_UNTIL_DRAINED, «timeout»', to: None, test: tests/test_timeouts.py::test_service}
  - {what: adrain only stops, at: '_await(«EVENT_UNTIL_DRAINED»,', to: EVENT_UNTIL_STOPPED, test: tests/test_timeouts.py::test_service}
  - {what: await_end drops limit, at: '_await(EVENT_UNTIL_ENDED, «timeout»', to: None, test: tests/test_timeouts.py::test_service}
  - {what: await_idle drops limit, at: '_await(EVENT_UNTIL_IDLE, «timeout»', to: None, test: tests/test_timeouts.py::test_service}
  - {what: await_idle has a short limit by default, after: 'def await_idle(', at: '«10.0»', to: '0.01', test: tests/test_timeouts.py::test_service}
  - {what: serve swaps on_assigned and on_revoked, at: '«step == EVENT_ASSIGNED»', to: not «»}
  - {what: on_assigned argument loses partitions, at: 'to_partitions(«bits.value»)', to: '«» & 0xFFFFFFFF'}
  - {what: on_error gets another argument, at: 'failed, «error»)', to: RuntimeError(error)}

bindings/python/src/eventbroker/_service/async_service.py:
  - {what: async stop drops limit, at: '_wait(EVENT_UNTIL_STOPPED, «timeout»)', to: None, on: python-async}
  - {what: async stop drains, at: '_wait(«EVENT_UNTIL_STOPPED»,', to: EVENT_UNTIL_DRAINED, on: python-async}
  - {what: async drain drops limit, at: '_wait(EVENT_UNTIL_DRAINED, «timeout»)', to: None, on: python-async}
  - {what: async drain only stops, at: '_wait(«EVENT_UNTIL_DRAINED»,', to: EVENT_UNTIL_STOPPED, on: python-async}
  - {what: async stop loses the late records, at: 'return «late»', to: '[]', on: python-async}
  - {what: async service_wait drops limit, at: '_wait(EVENT_UNTIL_ENDED, «timeout»)', to: '0', on: python-async}
  - {what: async service_idle drops limit, at: '_wait(EVENT_UNTIL_IDLE, «timeout»)', to: '0', on: python-async}
  - {what: async service_idle has a short limit by default, at: '«10.0»', to: '0.01', test: tests/test_timeouts.py::test_async_service}

bindings/python/src/eventbroker/_service/run.py:
  - {what: run takes only its first service, at: 'handles, «len(handles)»,', to: 'min(«», 1)'}
  - {what: run drops the failure, at: 'self._failure = «error»', to: None}
  - {what: run drops the exception of a worker, at: '_raise_failure(«result»)', to: '0', test: tests/test_run.py::test_the_exception_of_a_crashed_worker_is_raised}

bindings/python/src/eventbroker/_service/task_service.py:
  - {what: async serve workers is one more, at: 'self._limit = «workers»', to: «» + 1, on: python-async}
  - {what: async serve swaps on_assigned and on_revoked, at: '«step == EVENT_ASSIGNED»', to: not «», on: python-async}
  - {what: async on_assigned argument loses partitions, at: 'to_partitions(«bits.value»)', to: '«» & 0xFFFFFFFF', on: python-async}
  - {what: async on_error gets another argument, at: 'failed, «error»)', to: RuntimeError(error), on: python-async}

bindings/python/src/eventbroker/_message_broker.py:
  - {what: message connect max_attempts is one more, at: 'else «check_int("max_attempts", max_attempts)»', to: «» + 1, test: tests/test_options.py::test_connect}
  - {what: message connect drops binary, at: 'url, name, «binary», options)', to: 'False', test: tests/test_options.py::test_connect}
  - {what: message connect drops options, at: 'url, name, binary, «options»)', to: '{}', test: tests/test_options.py::test_connect}
  - {what: async message connect drops max_attempts, at: '"max_attempts": «max_attempts»', to: None, test: tests/test_options.py::test_connect}
  - {what: async message connect drops binary, at: '"binary": «binary»', to: 'False', test: tests/test_options.py::test_connect}
  - {what: async message connect drops options, at: '"binary": binary, **«options»', to: '{}', test: tests/test_options.py::test_connect}
  - {what: message publish cuts payload, at: 'size = «len(data)»', to: 'len(data.partition(b"\0")[0])'}
  - {what: message ack does nack, at: '_settle(«message_ack»,', to: message_nack}
  - {what: message nack does ack, at: '_settle(«message_nack»,', to: message_ack}

bindings/python/src/eventbroker/_pubsub/pubsub.py:
  - {what: pubsub swaps lanes and pool, at: 'dispatcher, «DISPATCHER_NAMES»)', to: '("synchronous", "pool", "lanes")'}
  - {what: pubsub drops workers, at: '«check_int("workers", workers)»', to: '0'}
  - {what: pubsub handler_timeout is too short, at: '«to_milliseconds("handler_timeout", handler_timeout)»', to: «» // 1000,
     test: tests/test_options.py::test_pubsub}
  - {what: pubsub takes max_attempts 0 for the default, at: 'or «PUBSUB_NO_LIMIT»', to: '0'}
  - {what: pubsub has other max_attempts by default, after: 'binary: Literal[True],', at: 'max_attempts: int = «3»', to: '4'}
  - {what: pubsub block_timeout is too short, at: '«to_milliseconds("block_timeout", block_timeout)»', to: '-(-«» // 1000)',
     test: tests/test_options.py::test_pubsub}
  - {what: pubsub has a short block_timeout by default, after: 'binary: Literal[True],', at: 'block_timeout: Duration = «1.0»', to: '0.1',
     test: tests/test_options.py::test_pubsub}
  - {what: pubsub drops path, at: 'None if «path is None»', to: 'True', test: tests/test_options.py::test_pubsub}
  - {what: pubsub drops sync, at: '«encode_sync(sync)»', to: '0', test: tests/test_options.py::test_pubsub}
  - {what: pubsub lacks sync by default, at: 'sync: Sync = «"sends"», binary: bool', to: 'False', test: tests/test_options.py::test_pubsub}
  - {what: subscribe drops filter, at: 'None if «filter is None»', to: 'True'}
  - {what: subscribe hides filter from the library, at: 'filtered=«filter is not None»', to: 'False'}
  - {what: subscribe has policy drop by default, after: 'def subscribe( self,', at: 'Policy = «"keep"»', to: '"drop"'}
  - {what: subscriber drops group, after: 'def subscribe(handler: H)', at: 'group=«group»', to: None, test: tests/test_options.py::test_subscriber}
  - {what: subscriber drops filter, after: 'def subscribe(handler: H)', at: 'filter=«filter»', to: None, test: tests/test_options.py::test_subscriber}
  - {what: subscriber drops policy, after: 'def subscribe(handler: H)', at: 'policy=«policy»', to: '"drop"', test: tests/test_options.py::test_subscriber}
  - {what: subscriber has policy drop by default, after: 'def subscriber[H: Handler[Any]](', at: 'Policy = «"keep"»', to: '"drop"', test: tests/test_options.py::test_subscriber}
  - {what: pubsub publish cuts payload, at: 'return handle, t, len(t), data, «len(data)»', to: 'len(data.partition(b"\0")[0])'}
  - {what: pubsub publish waits too short, at: 'arguments, «self._block_timeout»,', to: «» / 1000}
  - {what: async pubsub publish returns 0 always, at: 'if status != TIMED_OUT: return «check(status)»', to: '0 * «»', test: tests/test_values.py::test_async_pubsub}
  - {what: async drain returns 0 always, at: '«await arun(partial(copy_for_thread().run, self.drain))»', to: '0 * «»', test: tests/test_values.py::test_async_pubsub}
  - {what: pubsub wait_idle timeout is too short, at: '(wait, (), «timeout»', to: «» and «» / 1000, test: tests/test_timeouts.py::test_idle}
  - {what: pubsub wait_idle has a short timeout by default, after: 'def wait_idle(', at: '«10.0»', to: '0.01', test: tests/test_timeouts.py::test_idle}
  - {what: async pubsub wait_idle timeout is too short, at: 'self.wait_idle, «timeout»', to: «» and «» / 1000, test: tests/test_timeouts.py::test_async_idle}
  - {what: async pubsub wait_idle has a short timeout by default, after: 'def await_idle(', at: '«10.0»', to: '0.01', test: tests/test_timeouts.py::test_async_idle}
  - {what: pubsub seek offset is one less, at: 'len(n), «o»)', to: o - (o > 0)}
  - {what: offset is never negative, at: '«check(abi.pubsub_offset(handle, t, len(t), n, len(n)))»', to: 'max(«», 0)'}
  - {what: pubsub dead_letters returns the name as topic, at: 'DeadLetter(«t».decode()', to: n, test: tests/test_pubsub.py::test_the_text_of_an_exception_is_kept}
  - {what: pubsub backup bends the path, after: 'def backup(', at: 'encode_path("path", «path»)', to: 'f"{path}~"', test: tests/test_pubsub_path.py::test_a_backup}

bindings/python/src/eventbroker/_pubsub/receiver.py:
  - {what: drain counts failures, at: 'return «confirmed», caller.settle(token, result)', to: confirmed + 1}
  - {what: a pubsub handler confirms with throw, at: 'caller.settle(token, «error»)', to: 'NOT_CALLED._replace(outcome=0)'}
  - what: pubsub handlers share a lock, so a stuck handler holds up other threads
    at: «subscriber.handle(message, ident)»
    to: '((lock := vars(abi).setdefault("lock", __import__("threading").RLock())).acquire(), «», lock.release())[1]'

bindings/python/src/eventbroker/_pubsub/subscriber.py:
  - {what: a filter confirms what it rejects, at: 'return «_FILTERED»', to: 'True'}
  - {what: a pubsub handler confirms with false, at: 'Unconfirmed(«PUBSUB_FAILED», f"', to: '0'}
  - {what: a handler with two arguments gets another topic, at: 'partial(handler, «topic»)', to: topic + "x"}

bindings/python/src/eventbroker/assign.py:
  - {what: decode_subscription takes empty user_data for null, at: '«reader.optional_octets()», owned', to: «» or None}
  - {what: a subscription has generation_id 0 by default, at: 'generation_id: int = «-1»', to: '0', test: tests/test_values.py::test_subscription}
  - {what: decode_assignment takes empty user_data for null, at: '«reader.optional_octets()», )', to: «» or None}
  - {what: encode_assignment sorts partitions, at: 'of_topic.topic, «of_topic.partitions»)', to: sorted(«»)}

bindings/python/accel/record.c:
  - {what: fast send drops key, at: '.key_len = «key.size»', to: '0', on: python-c}
  - {what: fast send drops headers, at: '(«is_absent(given[HEADERS])» ||', to: '1', on: python-c}
  - {what: fast send swaps name and value in a mapping, at: '«add_header(record, self, name, value)»', to: 'add_header(record, self, value, name)', on: python-c}
  - {what: fast send time is too early, at: 'time_ms = «to_milliseconds(seconds)»', to: «» / 1000, on: python-c}
  - {what: fast send drops partition, at: '(«is_absent(given[PARTITION])» ||', to: '1', on: python-c}
  - {what: fast send rounds not_before down, at: '+= «(double)*milliseconds / 1000 < seconds»', to: '0', test: tests/test_send.py::test_a_due_time_is_rounded_up}
  - {what: fast send drops id, at: '.id_len = «id.size»', to: '0', on: python-c}
  - {what: fast send drops latest, at: '«given[LATEST] == Py_True»', to: '0', on: python-c}
  - {what: fast send drops delay, at: '(«is_absent(given[DELAY])» ||', to: '1', on: python-c}
  - {what: fast send drops not_before, at: '(«is_absent(given[NOT_BEFORE])» ||', to: '1', on: python-c}
  - {what: fast send overlooks a lone time, at: '«!is_absent(given[TIME])»', to: '0', on: python-c}
  - {what: fast send overlooks lone headers, at: '«!is_absent(given[HEADERS])»', to: '0', on: python-c}
  - {what: fast send ignores latest without an id, at: '«given[LATEST] != Py_False»', to: '0', on: python-c}

bindings/python/accel/send.c:
  - {what: fast send loses partition, at: 'PyLong_FromLongLong(«receipt->partition»)', to: '0', on: python-c}
  - {what: fast send loses offset, at: 'PyLong_FromLongLong(«receipt->offset»)', to: '0', on: python-c}
  - {what: fast send with an id loses duplicate, at: '«receipt->duplicate» ? 2', to: '0', on: python-c}
  - {what: fast send timeout is too short, at: 'sender, «timeout»);', to: '«» == Py_None ? «» : PyFloat_FromDouble(PyFloat_AsDouble(«») / 1000)', on: python-c}
  - {what: fast send that waits loses its position, after: '"_check"', at: '«&receipt»', to: '&(eb_event_receipt){0}', on: python-c}
  - {what: fast send that waits raises timed_out for full, at: '(long long)«status»', to: 'status == EB_FULL ? EB_TIMED_OUT : status', on: python-c}

bindings/python/accel/send_many.c:
  - {what: fast send_many drops key, at: '«PyTuple_GetItem(item, 1 + i)»', to: 'i == KEY ? NULL : «»', on: python-c}
  - {what: fast send_many drops headers, at: '«PyTuple_GetItem(item, 1 + i)»', to: 'i == HEADERS ? NULL : «»', on: python-c}
  - {what: fast send_many drops time, at: '«PyTuple_GetItem(item, 1 + i)»', to: 'i == TIME ? NULL : «»', on: python-c}
  - {what: fast send_many drops partition, at: '«PyTuple_GetItem(item, 1 + i)»', to: 'i == PARTITION ? NULL : «»', on: python-c}
  - {what: fast send_many drops id, at: '«PyTuple_GetItem(options, 0)»', to: 'NULL', on: python-c}
  - {what: fast send_many drops delay, at: '«PyTuple_GetItem(options, 1)»', to: 'NULL', on: python-c}
  - {what: fast send_many drops not_before, at: '«PyTuple_GetItem(options, 2)»', to: 'NULL', on: python-c}
  - {what: fast send_many drops latest, at: '«PyTuple_GetItem(options, 3)»', to: 'NULL', on: python-c}
  - {what: fast send_many frees its headers too early, at: 'kept, «record->texts[t - 1]»)', to: Py_None, test: tests/test_order.py::test_a_queued_send_keeps_its_arguments}
  - {what: fast send_many gives each record the same options, at: 'encoder->options[«i»]', to: '0', on: python-c}
  - {what: fast send_many repeats the first position, at: '&receipts[«i»]', to: '0', on: python-c}

bindings/python/accel/event.c:
  - {what: fast publish drops partition, at: 'STRING(topic), «partition»', to: 'partition < 0 ? partition : 0', on: python-c}
  - {what: fast publish returns 0 if full, at: 'FromLongLong(«offset»)', to: 'offset < 0 ? 0 : offset', on: python-c}
  - {what: fast poll max_records is one more, at: '«max_records», buffer.data', to: '«» + («» > 0 && «» < 64)', on: python-c}
  - {what: fast poll returns the group as topic, at: '0), «args[0]»)', to: 'args[1]', on: python-c}
  - {what: fast ack drops partition, at: '«partition», offset));', to: 'partition < 0 ? partition : 0', on: python-c}
  - {what: fast ack drops offset, at: 'partition, «offset»));', to: 'offset < 0 ? offset : 0', on: python-c}
  - {what: fast ack returns true always, at: '«status == 1»', to: '1', on: python-c}
  - {what: fast ack does retry, at: '«library.eb_event_ack»,', to: library.eb_event_retry, on: python-c}
  - {what: fast retry does ack, at: '«library.eb_event_retry»,', to: library.eb_event_ack, on: python-c}

bindings/python/accel/batch.c:
  - {what: fast publish_many reverses messages, at: 'get_item(messages, «i»), &head', to: batch->count - 1 - i, on: python-c}
  - {what: fast publish_many returns the first offset for all, at: 'int64_t *)batch->results)[«i»]', to: '0', on: python-c}
  - {what: fast ack_many takes the first position for all, at: 'get_item(positions, «i»)', to: '0', on: python-c}
  - {what: fast ack_many returns true always, at: '«((uint8_t *)batch->results)[i] == 1»', to: '1', on: python-c}

bindings/python/accel/buffer.c:
  - {what: fast poll returns a binary payload as text, at: '«buffer->binary» ?', to: '0', on: python-c}
  - {what: fast poll loses partition, after: 'eb_event_record *head', at: '«head->partition»', to: '0', on: python-c}
  - {what: fast poll loses offset, after: 'eb_event_record *head', at: '«head->offset»', to: '0', on: python-c}
  - {what: fast next loses partition, after: 'eb_event_consumer_record *head', at: '«head->partition»', to: '0', on: python-c}
  - {what: fast next loses offset, after: 'eb_event_consumer_record *head', at: '«head->offset»', to: '0', on: python-c}
  - {what: fast next returns attempt 1, at: '«head->attempt»),', to: '1', on: python-c}
  - {what: fast next delivery is one more, at: '«head->delivery»', to: «» + 1, on: python-c}
  - {what: fast next loses attributes, at: '«head->attributes_len > 0»', to: '0', on: python-c}
  - {what: fast message poll loses offset, after: 'eb_message_header *head', at: '«head->offset»', to: '0', on: python-c}
  - {what: fast message poll returns attempt 1, at: '«head->attempts»', to: '1', on: python-c}

bindings/python/accel/topic.c:
  - {what: fast publish by handle drops partition, at: 'HANDLE(self), «partition», STRING', to: 'partition < 0 ? partition : 0', on: python-c-handles}
  - {what: fast publish by handle returns 0 if full, at: 'FromLongLong(«offset»)', to: 'offset < 0 ? 0 : offset', on: python-c-handles}
  - {what: fast poll by handle max_records is one more, at: '«max_records», buffer.data', to: '«» + («» > 0 && «» < 64)', on: python-c-handles}
  - {what: fast ack by handle drops partition, at: '«partition», offset));', to: 'partition < 0 ? partition : 0', on: python-c-handles}
  - {what: fast ack by handle drops offset, at: 'partition, «offset»));', to: 'offset < 0 ? offset : 0', on: python-c-handles}
  - {what: fast ack by handle returns true always, at: '«status == 1»', to: '1', on: python-c-handles}
  - {what: fast ack by handle does retry, at: '«library.eb_event_consumer_ack»,', to: library.eb_event_consumer_retry, on: python-c-handles}
  - {what: fast retry by handle does ack, at: '«library.eb_event_consumer_retry»,', to: library.eb_event_consumer_ack, on: python-c-handles}
  - {what: fast next drops max_records, at: '«next->max_records», 0, buffer', to: «» > 0, on: python-c}
  - {what: fast next has two max_records by default, at: 'next->max_records = «1»', to: '2', test: tests/test_values.py::test_one_record}
  - {what: fast next drops timeout, at: '«next->timeout», make_settled', to: PyLong_FromLong(0), on: python-c}
  - {what: fast next that waits drops max_records, at: '(long long)«next->max_records»', to: '1', on: python-c}
  - {what: fast next that waits loses settled, at: 'next->timeout, «make_settled(next)»', to: PyList_New(0),
     test: tests/test_next.py::test_a_record_stands_for_its_ack}
  - {what: fast next takes a record for a retry, at: '.outcome = «EB_EVENT_ACK»', to: EB_EVENT_RETRY, test: tests/test_values.py::test_record_as_settlement}
  - {what: fast next takes the offset of a record as partition, at: '(record, «1»)', to: '2', test: tests/test_values.py::test_record_as_settlement}
  - {what: fast next takes the attempt of a record as delivery, at: '(record, «5»)', to: '4', test: tests/test_values.py::test_record_as_settlement}
  - {what: fast next loses settled, at: '«next->settlements[i].result»', to: '0', test: tests/test_values.py::test_record_as_settlement}
  - {what: fast consume drops timeout, at: '(uint64_t)thread, last, «timeout»', to: 'timeout > 0 ? 0 : timeout', on: python-c}

bindings/python/accel/held.c:
  - {what: a fast handler gets partition 0, at: '= «head->partition»', to: '0', on: python-c}
  - {what: a fast handler gets the delivery as offset, at: '= «head->offset»', to: head->delivery, on: python-c}
  - {what: a fast handler gets attempt 1, at: '= «head->attempt»', to: '1', on: python-c}
  - {what: a fast handler gets no attributes, at: '«head->attributes_len»', to: '0', on: python-c}

bindings/python/accel/message.c:
  - {what: fast message publish returns 0 always, at: 'FromLongLong(«offset»)', to: '0', on: python-c}
  - {what: fast message poll returns the group as topic, at: '0), «args[0]»)', to: 'args[1]', on: python-c}
  - {what: fast message ack drops offset, at: '«offset», attempt);', to: 'offset < 0 ? offset : 0', on: python-c}
  - {what: fast message ack drops attempt, at: 'offset, «attempt»);', to: 'attempt < 1 ? attempt : 1', on: python-c}
  - {what: fast message ack returns true always, at: '«status == 1»', to: '1', on: python-c}
  - {what: fast message ack does nack, at: '«library.eb_message_ack»,', to: library.eb_message_nack, on: python-c}
  - {what: fast message nack does ack, at: '«library.eb_message_nack»,', to: library.eb_message_ack, on: python-c}

bindings/python/accel/pubsub.c:
  - {what: fast pubsub publish returns 0 always, at: 'return PyLong_FromLongLong(«offset»)', to: 'offset < 0 ? offset : 0', on: python-c}
  - {what: a fast pubsub handler gets attempt 1, at: '(«delivery->attempt»)', to: '1', on: python-c}
  - {what: a fast pubsub handler gets offset 0, at: '(«delivery->offset»)', to: '0', on: python-c}
  - {what: fast drain does not count the last confirmation, at: '+= «loop->status >= 0»', to: loop->status == HAS_NEXT, on: python-c}
