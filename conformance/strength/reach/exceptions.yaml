# The methods that no adapter calls, by the beginning of their signature, each with a test of the binding.
python:
  Consumer.ack_many(: test_batches_are_atomic
  Consumer.anext_rebalance(: test_async_rebalance
  Consumer.next_rebalance(: test_rebalances
  Topic.ajoin(: test_tasks_run_while_a_stopped_process_holds_the_lock
  Topic.join(: test_rebalances
  Topic.publish_many(: test_batches_are_atomic
  PubSub.acreate_topic(: test_tasks_run_while_a_pubsub_waits
  PubSub.adrain(: test_async_pubsub
  PubSub.apublish(: test_async_pubsub
  PubSub.asubscribe(: test_tasks_run_while_a_pubsub_waits
  PubSub.await_idle(: test_async_idle
  PubSub.adead_letters(: test_async_pubsub
  PubSub.aoffset(: test_async_pubsub
  PubSub.aredeliver(: test_async_pubsub
  PubSub.aseek(: test_async_pubsub
  PubSub.astatus(: test_async_pubsub
  PubSub.aunsubscribe(: test_async_pubsub

cpp:
  Consumer.next(std::vector<Settlement, std::allocator<Settlement> > const&, Integer): Timeouts
  Consumer.next_rebalance(: NextRebalance
  DeprecatedConsumer.ack_many(: BatchesByHandle
  DeprecatedTopic.publish_many(: BatchesByHandle
  EventBroker.send(: Timeouts
  EventBroker.send_many(: SendManyKeepsEachOption
  EventBroker.start_send(: StartSend
  EventBroker.start_send_many(: StartSendMany
  Topic.join(: TopicJoins

java:
  Consumer.nextRebalance(: aConsumerKnowsItsPartitions
  EventBroker.delayed(String, int): timesAreRoundedUp
  EventBroker.publishBytes(: everyBrokerCarriesBytes
  EventBroker.send(String, String): anInterruptedLoopTakesNoLaterRecord
  EventBroker.sendBytes(: everyBrokerCarriesBytes
  EventBroker.sendMany(String, List): nullIsNoId
  MessageBroker.publishBytes(: everyBrokerCarriesBytes
  PubSub.publishBytes(: everyBrokerCarriesBytes
  Topic.join(: aConsumerKnowsItsPartitions
  Topic.publishBytes(: everyBrokerCarriesBytes
  Topic.sendBytes(: everyBrokerCarriesBytes
  Topic.sendMany(List): itNeedsNoTimeout
  Topic.sendManyWithReceipts(List): everyMethodReturnsTheFirstResultForADuplicate
  EventBroker.sendManyWithReceipts(String, List): everyMethodReturnsTheFirstResultForADuplicate
  Topic.send(String): everyMethodReturnsTheFirstResultForADuplicate
