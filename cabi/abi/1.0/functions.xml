<abi-corpus version='2.1' soname='libeventbroker.so.1'>
  <elf-function-symbols>
    <elf-symbol name='eb_abi_version' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_assign_decode_assignment' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_assign_decode_subscription' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_assign_encode_assignment' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_assign_encode_subscription' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_assign_range' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_ack' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_ack_many' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_close' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_connect' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_ack' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_clone' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_close' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_hurry' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_join' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_leave' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_next' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_next_at' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_next_rebalance' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_poll' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_consumer_retry' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_create' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_dead_letters' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_delete_group' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_delete_topic' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_describe' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_discard' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_groups' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_join' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_leave' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_new' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_poll' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_poller' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_poller_close' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_poller_take' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_poller_watch' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_publish' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_publish_many' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_redeliver' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_retry' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_seek' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_send' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_sender' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_sender_stop' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_sender_wait' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_topic' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_topic_close' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_topic_join_new' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_topic_publish' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_topic_send' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_topics' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_event_wait_idle' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_last_error' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_ack' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_close' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_connect' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_create_topic' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_dead_letters' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_nack' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_new' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_poll' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_message_publish' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_needed' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_backup' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_close' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_create_topic' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_dead_letters' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_drain' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_end' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_new' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_next' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_offset' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_pool' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_publish' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_publish_wait' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_redeliver' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_seek' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_settle' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_status' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_subscribe' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_unsubscribe' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_wait' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_pubsub_wait_idle' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
    <elf-symbol name='eb_strerror' version='EB_1' is-default-version='yes' type='func-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
  </elf-function-symbols>
  <abi-instr address-size='64' path='shim.c' language='LANG_C11'>
    <type-decl name='char' size-in-bits='8' id='type-id-1'/>
    <type-decl name='long int' size-in-bits='64' id='type-id-2'/>
    <typedef-decl name='__int64_t' type-id='type-id-2' id='type-id-3'/>
    <typedef-decl name='int64_t' type-id='type-id-3' id='type-id-4'/>
    <pointer-type-def type-id='type-id-1' size-in-bits='64' id='type-id-5'/>
    <qualified-type-def type-id='type-id-1' const='yes' id='type-id-6'/>
    <pointer-type-def type-id='type-id-6' size-in-bits='64' id='type-id-7'/>
    <function-decl name='eb_last_error' mangled-name='eb_last_error' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_last_error@@EB_1'>
      <parameter type-id='type-id-5' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_needed' mangled-name='eb_needed' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_needed@@EB_1'>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_abi_version' mangled-name='eb_abi_version' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_abi_version@@EB_1'>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_strerror' mangled-name='eb_strerror' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_strerror@@EB_1'>
      <parameter type-id='type-id-4' name='status'/>
      <return type-id='type-id-7'/>
    </function-decl>
  </abi-instr>
  <abi-instr address-size='64' path='shim_gen.c' language='LANG_C11'>
    <type-decl name='int' size-in-bits='32' id='type-id-8'/>
    <class-decl name='eb_event_position' size-in-bits='128' is-struct='yes' visibility='default' id='type-id-9'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='partition' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='offset' type-id='type-id-4' visibility='default'/>
      </data-member>
    </class-decl>
    <typedef-decl name='__int32_t' type-id='type-id-8' id='type-id-10'/>
    <typedef-decl name='__uint64_t' type-id='type-id-11' id='type-id-12'/>
    <typedef-decl name='__uint8_t' type-id='type-id-13' id='type-id-14'/>
    <typedef-decl name='eb_event_position' type-id='type-id-9' id='type-id-15'/>
    <typedef-decl name='int32_t' type-id='type-id-10' id='type-id-16'/>
    <typedef-decl name='uint64_t' type-id='type-id-12' id='type-id-17'/>
    <typedef-decl name='uint8_t' type-id='type-id-14' id='type-id-18'/>
    <type-decl name='unsigned char' size-in-bits='8' id='type-id-13'/>
    <type-decl name='unsigned long int' size-in-bits='64' id='type-id-11'/>
    <qualified-type-def type-id='type-id-15' const='yes' id='type-id-19'/>
    <pointer-type-def type-id='type-id-19' size-in-bits='64' id='type-id-20'/>
    <qualified-type-def type-id='type-id-4' const='yes' id='type-id-21'/>
    <pointer-type-def type-id='type-id-21' size-in-bits='64' id='type-id-22'/>
    <pointer-type-def type-id='type-id-16' size-in-bits='64' id='type-id-23'/>
    <pointer-type-def type-id='type-id-4' size-in-bits='64' id='type-id-24'/>
    <pointer-type-def type-id='type-id-17' size-in-bits='64' id='type-id-25'/>
    <pointer-type-def type-id='type-id-18' size-in-bits='64' id='type-id-26'/>
    <pointer-type-def type-id='type-id-27' size-in-bits='64' id='type-id-28'/>
    <type-decl name='void' id='type-id-27'/>
    <function-decl name='eb_event_close' mangled-name='eb_event_close' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_close@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_create' mangled-name='eb_event_create' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_create@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-4' name='partition_count'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_join' mangled-name='eb_event_join' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_join@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-7' name='member'/>
      <parameter type-id='type-id-4' name='member_len'/>
      <parameter type-id='type-id-23' name='partitions'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_leave' mangled-name='eb_event_leave' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_leave@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-7' name='member'/>
      <parameter type-id='type-id-4' name='member_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_delete_group' mangled-name='eb_event_delete_group' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_delete_group@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_delete_topic' mangled-name='eb_event_delete_topic' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_delete_topic@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_seek' mangled-name='eb_event_seek' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_seek@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-4' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_topics' mangled-name='eb_event_topics' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_topics@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_groups' mangled-name='eb_event_groups' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_groups@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_describe' mangled-name='eb_event_describe' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_describe@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_publish' mangled-name='eb_event_publish' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_publish@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-7' name='payload'/>
      <parameter type-id='type-id-4' name='payload_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_send' mangled-name='eb_event_send' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_send@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-7' name='payload'/>
      <parameter type-id='type-id-4' name='payload_len'/>
      <parameter type-id='type-id-7' name='attributes'/>
      <parameter type-id='type-id-4' name='attributes_len'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <parameter type-id='type-id-24' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_sender' mangled-name='eb_event_sender' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_sender@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-7' name='payload'/>
      <parameter type-id='type-id-4' name='payload_len'/>
      <parameter type-id='type-id-7' name='attributes'/>
      <parameter type-id='type-id-4' name='attributes_len'/>
      <parameter type-id='type-id-25' name='sender'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_sender_wait' mangled-name='eb_event_sender_wait' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_sender_wait@@EB_1'>
      <parameter type-id='type-id-17' name='sender'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_sender_stop' mangled-name='eb_event_sender_stop' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_sender_stop@@EB_1'>
      <parameter type-id='type-id-17' name='sender'/>
      <parameter type-id='type-id-24' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_poll' mangled-name='eb_event_poll' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_poll@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-7' name='member'/>
      <parameter type-id='type-id-4' name='member_len'/>
      <parameter type-id='type-id-4' name='max_records'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_ack' mangled-name='eb_event_ack' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_ack@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-7' name='member'/>
      <parameter type-id='type-id-4' name='member_len'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-4' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_retry' mangled-name='eb_event_retry' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_retry@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-7' name='member'/>
      <parameter type-id='type-id-4' name='member_len'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-4' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_publish_many' mangled-name='eb_event_publish_many' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_publish_many@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-28' name='messages'/>
      <parameter type-id='type-id-4' name='messages_len'/>
      <parameter type-id='type-id-4' name='count'/>
      <parameter type-id='type-id-24' name='offsets'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_ack_many' mangled-name='eb_event_ack_many' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_ack_many@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-7' name='member'/>
      <parameter type-id='type-id-4' name='member_len'/>
      <parameter type-id='type-id-20' name='positions'/>
      <parameter type-id='type-id-4' name='count'/>
      <parameter type-id='type-id-26' name='acked'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_topic' mangled-name='eb_event_topic' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_topic@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-25' name='handle'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_topic_close' mangled-name='eb_event_topic_close' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_topic_close@@EB_1'>
      <parameter type-id='type-id-17' name='topic'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_topic_publish' mangled-name='eb_event_topic_publish' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_topic_publish@@EB_1'>
      <parameter type-id='type-id-17' name='topic'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-7' name='payload'/>
      <parameter type-id='type-id-4' name='payload_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_topic_send' mangled-name='eb_event_topic_send' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_topic_send@@EB_1'>
      <parameter type-id='type-id-17' name='topic'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-7' name='payload'/>
      <parameter type-id='type-id-4' name='payload_len'/>
      <parameter type-id='type-id-7' name='attributes'/>
      <parameter type-id='type-id-4' name='attributes_len'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <parameter type-id='type-id-24' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer' mangled-name='eb_event_consumer' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer@@EB_1'>
      <parameter type-id='type-id-17' name='topic'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-7' name='member'/>
      <parameter type-id='type-id-4' name='member_len'/>
      <parameter type-id='type-id-25' name='handle'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_topic_join_new' mangled-name='eb_event_topic_join_new' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_topic_join_new@@EB_1'>
      <parameter type-id='type-id-17' name='topic'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-7' name='member'/>
      <parameter type-id='type-id-4' name='member_len'/>
      <parameter type-id='type-id-25' name='handle'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_clone' mangled-name='eb_event_consumer_clone' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_clone@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <parameter type-id='type-id-25' name='handle'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_hurry' mangled-name='eb_event_consumer_hurry' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_hurry@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_close' mangled-name='eb_event_consumer_close' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_close@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_join' mangled-name='eb_event_consumer_join' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_join@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <parameter type-id='type-id-23' name='partitions'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_leave' mangled-name='eb_event_consumer_leave' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_leave@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_poll' mangled-name='eb_event_consumer_poll' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_poll@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <parameter type-id='type-id-4' name='max_records'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_ack' mangled-name='eb_event_consumer_ack' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_ack@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-4' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_retry' mangled-name='eb_event_consumer_retry' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_retry@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <parameter type-id='type-id-4' name='partition'/>
      <parameter type-id='type-id-4' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_next_rebalance' mangled-name='eb_event_consumer_next_rebalance' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_next_rebalance@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <parameter type-id='type-id-25' name='revoked'/>
      <parameter type-id='type-id-25' name='assigned'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_poller_close' mangled-name='eb_event_poller_close' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_poller_close@@EB_1'>
      <parameter type-id='type-id-17' name='poller'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_poller_watch' mangled-name='eb_event_poller_watch' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_poller_watch@@EB_1'>
      <parameter type-id='type-id-17' name='poller'/>
      <parameter type-id='type-id-17' name='handle'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_poller_take' mangled-name='eb_event_poller_take' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_poller_take@@EB_1'>
      <parameter type-id='type-id-17' name='poller'/>
      <parameter type-id='type-id-25' name='handles'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_dead_letters' mangled-name='eb_event_dead_letters' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_dead_letters@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_redeliver' mangled-name='eb_event_redeliver' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_redeliver@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-22' name='deliveries'/>
      <parameter type-id='type-id-4' name='count'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_discard' mangled-name='eb_event_discard' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_discard@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-22' name='deliveries'/>
      <parameter type-id='type-id-4' name='count'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_wait_idle' mangled-name='eb_event_wait_idle' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_wait_idle@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_close' mangled-name='eb_message_close' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_close@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_create_topic' mangled-name='eb_message_create_topic' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_create_topic@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_publish' mangled-name='eb_message_publish' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_publish@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='payload'/>
      <parameter type-id='type-id-4' name='payload_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_poll' mangled-name='eb_message_poll' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_poll@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_ack' mangled-name='eb_message_ack' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_ack@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-4' name='offset'/>
      <parameter type-id='type-id-4' name='attempt'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_nack' mangled-name='eb_message_nack' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_nack@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-4' name='offset'/>
      <parameter type-id='type-id-4' name='attempt'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_dead_letters' mangled-name='eb_message_dead_letters' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_dead_letters@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='group'/>
      <parameter type-id='type-id-4' name='group_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_create_topic' mangled-name='eb_pubsub_create_topic' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_create_topic@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-4' name='retain'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_unsubscribe' mangled-name='eb_pubsub_unsubscribe' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_unsubscribe@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_publish' mangled-name='eb_pubsub_publish' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_publish@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='payload'/>
      <parameter type-id='type-id-4' name='payload_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_drain' mangled-name='eb_pubsub_drain' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_drain@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-25' name='walk'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_pool' mangled-name='eb_pubsub_pool' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_pool@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-25' name='worker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_end' mangled-name='eb_pubsub_end' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_end@@EB_1'>
      <parameter type-id='type-id-17' name='walk_or_worker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_seek' mangled-name='eb_pubsub_seek' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_seek@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <parameter type-id='type-id-4' name='offset'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_offset' mangled-name='eb_pubsub_offset' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_offset@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_dead_letters' mangled-name='eb_pubsub_dead_letters' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_dead_letters@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_redeliver' mangled-name='eb_pubsub_redeliver' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_redeliver@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_backup' mangled-name='eb_pubsub_backup' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_backup@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='path'/>
      <parameter type-id='type-id-4' name='path_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_status' mangled-name='eb_pubsub_status' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_status@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_assign_decode_subscription' mangled-name='eb_assign_decode_subscription' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_assign_decode_subscription@@EB_1'>
      <parameter type-id='type-id-7' name='bytes'/>
      <parameter type-id='type-id-4' name='bytes_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_assign_encode_subscription' mangled-name='eb_assign_encode_subscription' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_assign_encode_subscription@@EB_1'>
      <parameter type-id='type-id-28' name='frame'/>
      <parameter type-id='type-id-4' name='frame_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_assign_decode_assignment' mangled-name='eb_assign_decode_assignment' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_assign_decode_assignment@@EB_1'>
      <parameter type-id='type-id-7' name='bytes'/>
      <parameter type-id='type-id-4' name='bytes_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_assign_encode_assignment' mangled-name='eb_assign_encode_assignment' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_assign_encode_assignment@@EB_1'>
      <parameter type-id='type-id-28' name='frame'/>
      <parameter type-id='type-id-4' name='frame_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_assign_range' mangled-name='eb_assign_range' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_assign_range@@EB_1'>
      <parameter type-id='type-id-28' name='frame'/>
      <parameter type-id='type-id-4' name='frame_len'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
  </abi-instr>
  <abi-instr address-size='64' path='shim_new.c' language='LANG_C11'>
    <class-decl name='eb_connect_options' size-in-bits='896' is-struct='yes' visibility='default' id='type-id-29'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='max_payload' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='binary' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='kafka_limits' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='timeout' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='lease' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='credentials' type-id='type-id-7' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='credentials_len' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='ca' type-id='type-id-7' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='ca_len' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='certificate' type-id='type-id-7' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='certificate_len' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='key' type-id='type-id-7' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='key_len' type-id='type-id-4' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_event_options' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-30'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='max_payload' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='binary' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='kafka_limits' type-id='type-id-4' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_message_options' size-in-bits='256' is-struct='yes' visibility='default' id='type-id-31'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='max_payload' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='binary' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='kafka_limits' type-id='type-id-4' visibility='default'/>
      </data-member>
    </class-decl>
    <typedef-decl name='eb_connect_options' type-id='type-id-29' id='type-id-32'/>
    <typedef-decl name='eb_event_options' type-id='type-id-30' id='type-id-33'/>
    <typedef-decl name='eb_message_options' type-id='type-id-31' id='type-id-34'/>
    <qualified-type-def type-id='type-id-32' const='yes' id='type-id-35'/>
    <pointer-type-def type-id='type-id-35' size-in-bits='64' id='type-id-36'/>
    <qualified-type-def type-id='type-id-33' const='yes' id='type-id-37'/>
    <pointer-type-def type-id='type-id-37' size-in-bits='64' id='type-id-38'/>
    <qualified-type-def type-id='type-id-34' const='yes' id='type-id-39'/>
    <pointer-type-def type-id='type-id-39' size-in-bits='64' id='type-id-40'/>
    <function-decl name='eb_event_new' mangled-name='eb_event_new' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_new@@EB_1'>
      <parameter type-id='type-id-4' name='capacity_per_partition'/>
      <parameter type-id='type-id-38' name='options'/>
      <parameter type-id='type-id-25' name='broker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_new' mangled-name='eb_message_new' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_new@@EB_1'>
      <parameter type-id='type-id-4' name='max_attempts'/>
      <parameter type-id='type-id-40' name='options'/>
      <parameter type-id='type-id-25' name='broker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_connect' mangled-name='eb_event_connect' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_connect@@EB_1'>
      <parameter type-id='type-id-7' name='url'/>
      <parameter type-id='type-id-4' name='url_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <parameter type-id='type-id-4' name='capacity_per_partition'/>
      <parameter type-id='type-id-36' name='options'/>
      <parameter type-id='type-id-25' name='broker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_message_connect' mangled-name='eb_message_connect' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_message_connect@@EB_1'>
      <parameter type-id='type-id-7' name='url'/>
      <parameter type-id='type-id-4' name='url_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <parameter type-id='type-id-4' name='max_attempts'/>
      <parameter type-id='type-id-36' name='options'/>
      <parameter type-id='type-id-25' name='broker'/>
      <return type-id='type-id-4'/>
    </function-decl>
  </abi-instr>
  <abi-instr address-size='64' path='shim_next.c' language='LANG_C11'>
    <class-decl name='eb_event_settlement' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-41'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='partition' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='delivery' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='outcome' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='rest_ms' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='result' type-id='type-id-4' visibility='default'/>
      </data-member>
    </class-decl>
    <typedef-decl name='eb_event_settlement' type-id='type-id-41' id='type-id-42'/>
    <pointer-type-def type-id='type-id-42' size-in-bits='64' id='type-id-43'/>
    <function-decl name='eb_event_consumer_next' mangled-name='eb_event_consumer_next' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_next@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <parameter type-id='type-id-43' name='settlements'/>
      <parameter type-id='type-id-4' name='count'/>
      <parameter type-id='type-id-4' name='max_records'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_consumer_next_at' mangled-name='eb_event_consumer_next_at' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_consumer_next_at@@EB_1'>
      <parameter type-id='type-id-17' name='consumer'/>
      <parameter type-id='type-id-43' name='settlements'/>
      <parameter type-id='type-id-4' name='count'/>
      <parameter type-id='type-id-4' name='max_records'/>
      <parameter type-id='type-id-4' name='now_ms'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_event_poller' mangled-name='eb_event_poller' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_event_poller@@EB_1'>
      <parameter type-id='type-id-4' name='fd'/>
      <parameter type-id='type-id-25' name='poller'/>
      <return type-id='type-id-4'/>
    </function-decl>
  </abi-instr>
  <abi-instr address-size='64' path='shim_pubsub.c' language='LANG_C11'>
    <class-decl name='eb_pubsub_options' size-in-bits='768' is-struct='yes' visibility='default' id='type-id-44'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='dispatcher' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='workers' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='handler_timeout' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='max_attempts' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='block_timeout' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='max_payload' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='path' type-id='type-id-7' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='path_len' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='sync' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='binary' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='kafka_limits' type-id='type-id-4' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_pubsub_subscription' size-in-bits='320' is-struct='yes' visibility='default' id='type-id-45'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='group' type-id='type-id-7' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='group_len' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='policy' type-id='type-id-4' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='filtered' type-id='type-id-4' visibility='default'/>
      </data-member>
    </class-decl>
    <typedef-decl name='eb_pubsub_options' type-id='type-id-44' id='type-id-46'/>
    <typedef-decl name='eb_pubsub_subscription' type-id='type-id-45' id='type-id-47'/>
    <qualified-type-def type-id='type-id-46' const='yes' id='type-id-48'/>
    <pointer-type-def type-id='type-id-48' size-in-bits='64' id='type-id-49'/>
    <qualified-type-def type-id='type-id-47' const='yes' id='type-id-50'/>
    <pointer-type-def type-id='type-id-50' size-in-bits='64' id='type-id-51'/>
    <function-decl name='eb_pubsub_new' mangled-name='eb_pubsub_new' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_new@@EB_1'>
      <parameter type-id='type-id-49' name='options'/>
      <parameter type-id='type-id-25' name='broker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_close' mangled-name='eb_pubsub_close' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_close@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_subscribe' mangled-name='eb_pubsub_subscribe' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_subscribe@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='name'/>
      <parameter type-id='type-id-4' name='name_len'/>
      <parameter type-id='type-id-17' name='cookie'/>
      <parameter type-id='type-id-51' name='options'/>
      <parameter type-id='type-id-25' name='worker'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_publish_wait' mangled-name='eb_pubsub_publish_wait' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_publish_wait@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-7' name='topic'/>
      <parameter type-id='type-id-4' name='topic_len'/>
      <parameter type-id='type-id-7' name='payload'/>
      <parameter type-id='type-id-4' name='payload_len'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_wait_idle' mangled-name='eb_pubsub_wait_idle' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_wait_idle@@EB_1'>
      <parameter type-id='type-id-17' name='broker'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_next' mangled-name='eb_pubsub_next' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_next@@EB_1'>
      <parameter type-id='type-id-17' name='walk'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_wait' mangled-name='eb_pubsub_wait' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_wait@@EB_1'>
      <parameter type-id='type-id-17' name='worker'/>
      <parameter type-id='type-id-4' name='timeout_ms'/>
      <parameter type-id='type-id-28' name='buf'/>
      <parameter type-id='type-id-4' name='cap'/>
      <return type-id='type-id-4'/>
    </function-decl>
    <function-decl name='eb_pubsub_settle' mangled-name='eb_pubsub_settle' visibility='default' binding='global' size-in-bits='64' elf-symbol-id='eb_pubsub_settle@@EB_1'>
      <parameter type-id='type-id-17' name='token'/>
      <parameter type-id='type-id-4' name='outcome'/>
      <parameter type-id='type-id-7' name='text'/>
      <parameter type-id='type-id-4' name='text_len'/>
      <return type-id='type-id-4'/>
    </function-decl>
  </abi-instr>
</abi-corpus>
