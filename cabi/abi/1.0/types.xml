<abi-corpus version='2.1' tracking-non-reachable-types='yes'>
  <elf-variable-symbols>
    <elf-symbol name='a_symbol' size='4' type='object-type' binding='global-binding' visibility='default-visibility' is-defined='yes'/>
  </elf-variable-symbols>
  <abi-instr address-size='64' path='types.c' language='LANG_C11'>
    <type-decl name='char' size-in-bits='8' id='type-id-1'/>
    <enum-decl name='eb_event_outcome' is-non-reachable='yes' id='type-id-2'>
      <underlying-type type-id='type-id-3'/>
      <enumerator name='EB_EVENT_ACK' value='0'/>
      <enumerator name='EB_EVENT_RETRY' value='1'/>
      <enumerator name='EB_EVENT_REJECT' value='2'/>
      <enumerator name='EB_EVENT_RELEASE' value='3'/>
      <enumerator name='EB_EVENT_KEEP' value='4'/>
    </enum-decl>
    <enum-decl name='eb_pubsub_dispatcher' is-non-reachable='yes' id='type-id-4'>
      <underlying-type type-id='type-id-3'/>
      <enumerator name='EB_PUBSUB_SYNCHRONOUS' value='0'/>
      <enumerator name='EB_PUBSUB_LANES' value='1'/>
      <enumerator name='EB_PUBSUB_POOL' value='2'/>
    </enum-decl>
    <enum-decl name='eb_pubsub_outcome' is-non-reachable='yes' id='type-id-5'>
      <underlying-type type-id='type-id-3'/>
      <enumerator name='EB_PUBSUB_CONFIRMED' value='0'/>
      <enumerator name='EB_PUBSUB_FAILED' value='1'/>
      <enumerator name='EB_PUBSUB_FILTERED' value='2'/>
    </enum-decl>
    <enum-decl name='eb_pubsub_policy' is-non-reachable='yes' id='type-id-6'>
      <underlying-type type-id='type-id-3'/>
      <enumerator name='EB_PUBSUB_DROP' value='0'/>
      <enumerator name='EB_PUBSUB_DISCONNECT' value='1'/>
      <enumerator name='EB_PUBSUB_BLOCK' value='2'/>
    </enum-decl>
    <enum-decl name='eb_status' is-non-reachable='yes' id='type-id-7'>
      <underlying-type type-id='type-id-3'/>
      <enumerator name='EB_OK' value='0'/>
      <enumerator name='EB_INVALID_ARGUMENT' value='-2'/>
      <enumerator name='EB_CLOSED' value='-3'/>
      <enumerator name='EB_FORKED' value='-4'/>
      <enumerator name='EB_INTERNAL' value='-5'/>
      <enumerator name='EB_BUFFER_TOO_SMALL' value='-6'/>
      <enumerator name='EB_TIMED_OUT' value='-7'/>
      <enumerator name='EB_IN_USE' value='-8'/>
      <enumerator name='EB_DAMAGED' value='-9'/>
      <enumerator name='EB_DISK_FULL' value='-10'/>
      <enumerator name='EB_UNREACHABLE' value='-11'/>
      <enumerator name='EB_UNKNOWN_OUTCOME' value='-12'/>
      <enumerator name='EB_STORAGE' value='-13'/>
      <enumerator name='EB_FULL' value='-14'/>
    </enum-decl>
    <type-decl name='int' size-in-bits='32' id='type-id-8'/>
    <type-decl name='long int' size-in-bits='64' id='type-id-9'/>
    <type-decl name='short int' size-in-bits='16' id='type-id-10'/>
    <type-decl name='signed char' size-in-bits='8' id='type-id-11'/>
    <class-decl name='eb_connect_options' size-in-bits='896' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-12'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='max_payload' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='binary' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='kafka_limits' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='timeout' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='lease' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='credentials' type-id='type-id-14' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='credentials_len' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='ca' type-id='type-id-14' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='ca_len' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='certificate' type-id='type-id-14' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='certificate_len' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='768'>
        <var-decl name='key' type-id='type-id-14' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='832'>
        <var-decl name='key_len' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_event_consumer_record' size-in-bits='256' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-15'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='offset' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='delivery' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='partition' type-id='type-id-16' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='160'>
        <var-decl name='attempt' type-id='type-id-16' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='payload_len' type-id='type-id-16' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='224'>
        <var-decl name='attributes_len' type-id='type-id-16' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_event_message' size-in-bits='128' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-17'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='partition' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='payload_len' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_event_options' size-in-bits='256' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-18'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='max_payload' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='binary' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='kafka_limits' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_event_position' size-in-bits='128' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-19'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='partition' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='offset' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_event_record' size-in-bits='128' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-20'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='offset' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='partition' type-id='type-id-16' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='payload_len' type-id='type-id-16' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_event_settlement' size-in-bits='320' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-21'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='partition' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='delivery' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='outcome' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='rest_ms' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='result' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_message_header' size-in-bits='128' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-22'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='offset' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='attempts' type-id='type-id-16' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='96'>
        <var-decl name='payload_len' type-id='type-id-16' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_message_options' size-in-bits='256' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-23'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='max_payload' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='binary' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='kafka_limits' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_pubsub_dead_letter' size-in-bits='192' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-24'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='offset' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='attempts' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='payload_len' type-id='type-id-16' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='160'>
        <var-decl name='error_len' type-id='type-id-16' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_pubsub_delivery' size-in-bits='448' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-25'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='token' type-id='type-id-26' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='cookie' type-id='type-id-26' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='offset' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='attempt' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='start_worker' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='topic_len' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='payload_len' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_pubsub_options' size-in-bits='768' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-27'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='dispatcher' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='workers' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='handler_timeout' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='max_attempts' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='320'>
        <var-decl name='block_timeout' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='384'>
        <var-decl name='max_payload' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='448'>
        <var-decl name='path' type-id='type-id-14' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='512'>
        <var-decl name='path_len' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='576'>
        <var-decl name='sync' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='640'>
        <var-decl name='binary' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='704'>
        <var-decl name='kafka_limits' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_pubsub_subscription' size-in-bits='320' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-28'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='size' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='group' type-id='type-id-14' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='group_len' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='policy' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='256'>
        <var-decl name='filtered' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <class-decl name='eb_pubsub_subscription_status' size-in-bits='256' is-struct='yes' is-non-reachable='yes' visibility='default' id='type-id-29'>
      <data-member access='public' layout-offset-in-bits='0'>
        <var-decl name='offset' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='64'>
        <var-decl name='attempts' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='128'>
        <var-decl name='lost' type-id='type-id-13' visibility='default'/>
      </data-member>
      <data-member access='public' layout-offset-in-bits='192'>
        <var-decl name='reason_len' type-id='type-id-13' visibility='default'/>
      </data-member>
    </class-decl>
    <typedef-decl name='eb_connect_options' type-id='type-id-12' id='type-id-30'/>
    <typedef-decl name='eb_event_consumer_record' type-id='type-id-15' id='type-id-31'/>
    <typedef-decl name='eb_event_message' type-id='type-id-17' id='type-id-32'/>
    <typedef-decl name='eb_event_options' type-id='type-id-18' id='type-id-33'/>
    <typedef-decl name='eb_event_position' type-id='type-id-19' id='type-id-34'/>
    <typedef-decl name='eb_event_record' type-id='type-id-20' id='type-id-35'/>
    <typedef-decl name='eb_event_settlement' type-id='type-id-21' id='type-id-36'/>
    <typedef-decl name='eb_message_header' type-id='type-id-22' id='type-id-37'/>
    <typedef-decl name='eb_message_options' type-id='type-id-23' id='type-id-38'/>
    <typedef-decl name='eb_pubsub_dead_letter' type-id='type-id-24' id='type-id-39'/>
    <typedef-decl name='eb_pubsub_delivery' type-id='type-id-25' id='type-id-40'/>
    <typedef-decl name='eb_pubsub_options' type-id='type-id-27' id='type-id-41'/>
    <typedef-decl name='eb_pubsub_subscription' type-id='type-id-28' id='type-id-42'/>
    <typedef-decl name='eb_pubsub_subscription_status' type-id='type-id-29' id='type-id-43'/>
    <typedef-decl name='int16_t' type-id='type-id-10' id='type-id-44'/>
    <typedef-decl name='int32_t' type-id='type-id-8' id='type-id-16'/>
    <typedef-decl name='int64_t' type-id='type-id-9' id='type-id-13'/>
    <typedef-decl name='int8_t' type-id='type-id-11' id='type-id-45'/>
    <typedef-decl name='uint16_t' type-id='type-id-46' id='type-id-47'/>
    <typedef-decl name='uint32_t' type-id='type-id-48' id='type-id-49'/>
    <typedef-decl name='uint64_t' type-id='type-id-50' id='type-id-26'/>
    <typedef-decl name='uint8_t' type-id='type-id-51' id='type-id-52'/>
    <type-decl name='unnamed-enum-underlying-type-32' is-anonymous='yes' size-in-bits='32' alignment-in-bits='32' id='type-id-3'/>
    <type-decl name='unsigned char' size-in-bits='8' id='type-id-51'/>
    <type-decl name='unsigned int' size-in-bits='32' id='type-id-48'/>
    <type-decl name='unsigned long int' size-in-bits='64' id='type-id-50'/>
    <type-decl name='unsigned short int' size-in-bits='16' id='type-id-46'/>
    <qualified-type-def type-id='type-id-1' const='yes' id='type-id-53'/>
    <pointer-type-def type-id='type-id-53' size-in-bits='64' id='type-id-14'/>
    <var-decl name='a_symbol' type-id='type-id-8' mangled-name='a_symbol' visibility='default' elf-symbol-id='a_symbol'/>
  </abi-instr>
</abi-corpus>
