# Tests the alerts of docs/monitoring.md with promtool: ci/prove 'Command: alerts'. Each series has a value a minute.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: a new series with a slow handler and a record without a time
    interval: 1m
    input_series:
      - { series: 'eventbroker_group_lag_records{job="eventbroker",topic="t",group="g"}', values: 1x20 }
      - { series: 'eventbroker_group_acknowledged_records_total{job="eventbroker",topic="t",group="g"}', values: 0x20 }
    alert_rule_test:
      - { alertname: EventBrokerGroupIsStuck, eval_time: 4m }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 11m }
      - alertname: EventBrokerGroupIsStuck
        eval_time: 13m
        exp_alerts: &stuck
          - exp_labels: { job: eventbroker, topic: t, group: g }
            exp_annotations: { summary: Records of t wait for the group g }

  - name: a dead worker, whose delayed record is due after an hour, seen by two replicas
    interval: 1m
    input_series:
      - { series: 'eventbroker_group_lag_records{job="eventbroker",instance="a",topic="t",group="g"}', values: 0x90 }
      - series: eventbroker_group_oldest_record_age_seconds{job="eventbroker",instance="a",topic="t",group="g"}
        values: 0x59 0+60x30
      - series: eventbroker_group_oldest_record_age_seconds{job="eventbroker",instance="b",topic="t",group="g"}
        values: 0x59 0+60x30
    alert_rule_test:
      - { alertname: EventBrokerGroupIsStuck, eval_time: 71m }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 73m, exp_alerts: *stuck }

  - name: a busy group that always has a lag
    interval: 1m
    input_series:
      - { series: 'eventbroker_group_lag_records{job="eventbroker",topic="t",group="g"}', values: 50x30 }
      - { series: 'eventbroker_group_oldest_record_age_seconds{job="eventbroker",topic="t",group="g"}', values: 5x30 }
      - series: eventbroker_group_acknowledged_records_total{job="eventbroker",topic="t",group="g"}
        values: 0+600x30
    alert_rule_test:
      - { alertname: EventBrokerGroupIsStuck, eval_time: 30m }

  - name: a group is paused for 70 minutes, and its workers are dead after that
    interval: 1m
    input_series:
      - { series: 'eventbroker_group_lag_records{job="eventbroker",topic="t",group="g"}', values: 5x90 }
      - { series: 'eventbroker_group_oldest_record_age_seconds{job="eventbroker",topic="t",group="g"}', values: 0+60x90 }
      - { series: 'eventbroker_group_acknowledged_records_total{job="eventbroker",topic="t",group="g"}', values: 0x90 }
      - { series: 'eventbroker_group_paused{job="eventbroker",topic="t",group="g"}', values: 1x70 0x19 }
      - { series: 'eventbroker_group_paused_seconds{job="eventbroker",topic="t",group="g"}', values: 0+60x70 0x19 }
    alert_rule_test:
      - { alertname: EventBrokerGroupIsPaused, eval_time: 60m }
      - alertname: EventBrokerGroupIsPaused
        eval_time: 61m
        exp_alerts:
          - exp_labels: { job: eventbroker, topic: t, group: g }
            exp_annotations: { summary: The group g of t is still paused }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 70m }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 79m }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 84m, exp_alerts: *stuck }

  - name: a replay, which has no age, stops after 20 minutes
    interval: 1m
    input_series:
      - { series: 'eventbroker_group_lag_records{job="eventbroker",topic="t",group="g"}', values: 900-10x20 700x20 }
      - series: eventbroker_group_acknowledged_records_total{job="eventbroker",topic="t",group="g"}
        values: 0+10x20 200x20
    alert_rule_test:
      - { alertname: EventBrokerGroupIsStuck, eval_time: 29m }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 33m, exp_alerts: *stuck }

  - name: dead letters
    interval: 1m
    input_series:
      - { series: 'eventbroker_group_dead_letters{job="eventbroker",topic="t",group="g"}', values: 0 0 3 }
    alert_rule_test:
      - { alertname: EventBrokerHasDeadLetters, eval_time: 1m }
      - alertname: EventBrokerHasDeadLetters
        eval_time: 2m
        exp_alerts:
          - exp_labels: { job: eventbroker, topic: t, group: g }
            exp_annotations: { summary: The group g of t has 3 dead letters }

  - name: one topic is full, and max_bytes blocks another
    interval: 1m
    input_series:
      - { series: 'eventbroker_topic_full_partitions{job="eventbroker",topic="a"}', values: 1x20 }
      - { series: 'eventbroker_topic_full_partitions{job="eventbroker",topic="b"}', values: 0x20 }
      - { series: 'eventbroker_topic_blocked_partitions{job="eventbroker",topic="b",cause="batch"}', values: 0x20 }
      - { series: 'eventbroker_topic_blocked_partitions{job="eventbroker",topic="b",cause="max_bytes"}', values: 2x20 }
    alert_rule_test:
      - { alertname: EventBrokerRefusesRecords, eval_time: 9m }
      - alertname: EventBrokerRefusesRecords
        eval_time: 10m
        exp_alerts:
          - { exp_labels: { job: eventbroker, topic: a }, exp_annotations: { summary: Senders to a wait or fail } }
          - { exp_labels: { job: eventbroker, topic: b }, exp_annotations: { summary: Senders to b wait or fail } }

  - name: a broker nears max_bytes
    interval: 1m
    input_series:
      - { series: 'eventbroker_used_bytes{job="eventbroker",instance="a"}', values: 790x4 850x5 }
      - { series: 'eventbroker_max_bytes{job="eventbroker",instance="a"}', values: 1000x10 }
    alert_rule_test:
      - { alertname: EventBrokerIsNearlyFull, eval_time: 6m }
      - alertname: EventBrokerIsNearlyFull
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: eventbroker }
            exp_annotations: { summary: eventbroker has used 85% of max_bytes }

  - name: a disk fills up
    interval: 1m
    input_series:
      - { series: 'eventbroker_disk_room_bytes{job="eventbroker",instance="a"}', values: 9000000x4 2000000x5 }
      - { series: 'eventbroker_disk_low_room_bytes{job="eventbroker",instance="a"}', values: 3000000x10 }
    alert_rule_test:
      - { alertname: EventBrokerDiskIsNearlyFull, eval_time: 6m }
      - alertname: EventBrokerDiskIsNearlyFull
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: eventbroker }
            exp_annotations: { summary: The file of eventbroker has room for only 2MB }

  - name: one program cannot read its broker, and another does not run
    interval: 1m
    input_series:
      - { series: 'eventbroker_up{job="eventbroker",instance="a"}', values: 1 0x5 }
      - { series: 'up{job="eventbroker",instance="b"}', values: 1 0x5 }
      - { series: 'up{job="other",instance="c"}', values: 0x5 }
    alert_rule_test:
      - { alertname: EventBrokerIsDown, eval_time: 2m }
      - alertname: EventBrokerIsDown
        eval_time: 3m
        exp_alerts:
          - { exp_labels: { job: eventbroker, instance: a }, exp_annotations: { summary: a cannot read the broker } }
          - { exp_labels: { job: eventbroker, instance: b }, exp_annotations: { summary: b cannot read the broker } }

  # Prometheus renames a label of the broker if the target has a label of that name.
  - name: g is stuck, and mail is paused; the targets of two replicas have their own label group
    interval: 1m
    input_series:
      - series: eventbroker_group_oldest_record_age_seconds{job="eventbroker",instance="a",group="a",
          topic="t",exported_group="g"}
        values: 900x5
      - series: eventbroker_group_oldest_record_age_seconds{job="eventbroker",instance="a",group="a",
          topic="t",exported_group="mail"}
        values: 900x5
      - series: eventbroker_group_paused{job="eventbroker",instance="a",group="a",topic="t",exported_group="mail"}
        values: 1x5
      - series: eventbroker_group_oldest_record_age_seconds{job="eventbroker",instance="b",group="b",
          topic="t",exported_group="g"}
        values: 900x5
      - series: eventbroker_group_oldest_record_age_seconds{job="eventbroker",instance="b",group="b",
          topic="t",exported_group="mail"}
        values: 900x5
      - series: eventbroker_group_paused{job="eventbroker",instance="b",group="b",topic="t",exported_group="mail"}
        values: 1x5
    alert_rule_test:
      - { alertname: EventBrokerGroupIsStuck, eval_time: 2m, exp_alerts: *stuck }

  # The scrapes at 8m and 26m fail, and the scrape at 17m cannot read the broker. From 27m on, all is well. The group
  # replay has no age, and the group old is deleted at the end.
  - name: each cause lasts across failed reads, and then ends; the target has its own labels topic and group
    interval: 1m
    input_series:
      - series: up{job="eventbroker",topic="x",group="z"}
        values: 1x7 0 1x16 0 1x3
      - series: eventbroker_up{job="eventbroker",topic="x",group="z"}
        values: 1x7 stale 1x7 0 1x7 stale 1x3
      - series: eventbroker_group_oldest_record_age_seconds{job="eventbroker",topic="x",group="z",
          exported_topic="t",exported_group="g"}
        values: 900x7 stale 900x7 stale 900x7 stale 0x3
      - series: eventbroker_group_lag_records{job="eventbroker",topic="x",group="z",
          exported_topic="t",exported_group="replay"}
        values: 5x7 stale 5x7 stale 5x7 stale 0x3
      - series: eventbroker_group_acknowledged_records_total{job="eventbroker",topic="x",group="z",
          exported_topic="t",exported_group="replay"}
        values: 0x7 stale 0x7 stale 0x7 stale 5x3
      - series: eventbroker_group_oldest_record_age_seconds{job="eventbroker",topic="x",group="z",
          exported_topic="u",exported_group="g"}
        values: 900x7 stale 900x7 stale 900x7 stale 0x3
      - series: eventbroker_group_paused{job="eventbroker",topic="x",group="z",exported_topic="u",exported_group="g"}
        values: 1x7 stale 1x7 stale 1x7 stale 0x3
      - series: eventbroker_group_paused_seconds{job="eventbroker",topic="x",group="z",
          exported_topic="u",exported_group="g"}
        values: 4000x7 stale 4000x7 stale 4000x7 stale 0x3
      - series: eventbroker_group_dead_letters{job="eventbroker",topic="x",group="z",
          exported_topic="t",exported_group="g"}
        values: 3x7 stale 3x7 stale 3x7 stale 0x3
      - series: eventbroker_group_dead_letters{job="eventbroker",topic="x",group="z",
          exported_topic="t",exported_group="old"}
        values: 2x7 stale 2x7 stale 2x7 stale
      - series: eventbroker_topic_full_partitions{job="eventbroker",topic="x",group="z",exported_topic="a"}
        values: 1x7 stale 1x7 stale 1x7 stale 0x3
      - series: eventbroker_topic_blocked_partitions{job="eventbroker",topic="x",group="z",
          exported_topic="b",cause="batch"}
        values: 1x7 stale 1x7 stale 1x7 stale 0x3
      - series: eventbroker_used_bytes{job="eventbroker",topic="x",group="z"}
        values: 850x7 stale 850x7 stale 850x7 stale 10x3
      - series: eventbroker_max_bytes{job="eventbroker",topic="x",group="z"}
        values: 1000x7 stale 1000x7 stale 1000x7 stale 1000x3
      - series: eventbroker_disk_room_bytes{job="eventbroker",topic="x",group="z"}
        values: 2000000x7 stale 2000000x7 stale 2000000x7 stale 9000000x3
      - series: eventbroker_disk_low_room_bytes{job="eventbroker",topic="x",group="z"}
        values: 3000000x7 stale 3000000x7 stale 3000000x7 stale 3000000x3
    alert_rule_test:
      - alertname: EventBrokerGroupIsStuck
        eval_time: 17m
        exp_alerts: &bothStuck
          - exp_labels: { job: eventbroker, topic: t, group: g }
            exp_annotations: { summary: Records of t wait for the group g }
          - exp_labels: { job: eventbroker, topic: t, group: replay }
            exp_annotations: { summary: Records of t wait for the group replay }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 19m, exp_alerts: *bothStuck }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 26m, exp_alerts: *bothStuck }
      - { alertname: EventBrokerGroupIsStuck, eval_time: 27m }
      - alertname: EventBrokerGroupIsPaused
        eval_time: 17m
        exp_alerts: &paused
          - exp_labels: { job: eventbroker, topic: u, group: g }
            exp_annotations: { summary: The group g of u is still paused }
      - { alertname: EventBrokerGroupIsPaused, eval_time: 19m, exp_alerts: *paused }
      - { alertname: EventBrokerGroupIsPaused, eval_time: 26m, exp_alerts: *paused }
      - { alertname: EventBrokerGroupIsPaused, eval_time: 27m }
      - alertname: EventBrokerHasDeadLetters
        eval_time: 17m
        exp_alerts: &dead
          - exp_labels: { job: eventbroker, topic: t, group: g }
            exp_annotations: { summary: The group g of t has 3 dead letters }
          - exp_labels: { job: eventbroker, topic: t, group: old }
            exp_annotations: { summary: The group old of t has 2 dead letters }
      - { alertname: EventBrokerHasDeadLetters, eval_time: 19m, exp_alerts: *dead }
      - { alertname: EventBrokerHasDeadLetters, eval_time: 26m, exp_alerts: *dead }
      - { alertname: EventBrokerHasDeadLetters, eval_time: 29m }
      - alertname: EventBrokerRefusesRecords
        eval_time: 17m
        exp_alerts: &refuses
          - exp_labels: { job: eventbroker, topic: a }
            exp_annotations: { summary: Senders to a wait or fail }
          - exp_labels: { job: eventbroker, topic: b }
            exp_annotations: { summary: Senders to b wait or fail }
      - { alertname: EventBrokerRefusesRecords, eval_time: 19m, exp_alerts: *refuses }
      - { alertname: EventBrokerRefusesRecords, eval_time: 26m, exp_alerts: *refuses }
      - { alertname: EventBrokerRefusesRecords, eval_time: 27m }
      - alertname: EventBrokerIsNearlyFull
        eval_time: 17m
        exp_alerts: &full
          - exp_labels: { job: eventbroker }
            exp_annotations: { summary: eventbroker has used 85% of max_bytes }
      - { alertname: EventBrokerIsNearlyFull, eval_time: 19m, exp_alerts: *full }
      - { alertname: EventBrokerIsNearlyFull, eval_time: 26m, exp_alerts: *full }
      - { alertname: EventBrokerIsNearlyFull, eval_time: 27m }
      - alertname: EventBrokerDiskIsNearlyFull
        eval_time: 17m
        exp_alerts: &disk
          - exp_labels: { job: eventbroker }
            exp_annotations: { summary: The file of eventbroker has room for only 2MB }
      - { alertname: EventBrokerDiskIsNearlyFull, eval_time: 19m, exp_alerts: *disk }
      - { alertname: EventBrokerDiskIsNearlyFull, eval_time: 26m, exp_alerts: *disk }
      - { alertname: EventBrokerDiskIsNearlyFull, eval_time: 27m }
      - { alertname: EventBrokerIsDown, eval_time: 17m }
      - { alertname: EventBrokerIsDown, eval_time: 26m }

  - name: the broker cannot be read until 12m, and the scrape at 8m fails; the target has its own labels
    interval: 1m
    input_series:
      - series: up{job="eventbroker",instance="a",topic="x",group="z"}
        values: 1x7 0 1x4
      - series: eventbroker_up{job="eventbroker",instance="a",topic="x",group="z"}
        values: 0x7 stale 0x2 1x1
    alert_rule_test:
      - alertname: EventBrokerIsDown
        eval_time: 8m
        exp_alerts: &down
          - exp_labels: { job: eventbroker, instance: a, topic: x, group: z }
            exp_annotations: { summary: a cannot read the broker }
      - { alertname: EventBrokerIsDown, eval_time: 9m, exp_alerts: *down }
      - { alertname: EventBrokerIsDown, eval_time: 12m }
