package main

const long = `rangeassign divides the partitions of topics among the members of a consumer
group like Kafka's range assignor, and prints the partitions of each member. It
reads FILE, or standard input if FILE is missing or -. Each line is one of:

  topic NAME COUNT            a topic and its number of partitions
  member ID HEX [INSTANCE]    a member, the subscription that it sends when it
                              joins (ConsumerProtocolSubscription) in hexadecimal,
                              and the group instance ID of a static member
  # ...                       a comment; it may also follow COUNT, HEX or INSTANCE

Fields are separated by spaces or tabs, and have no quotes. Empty lines are
ignored. The input may be UTF-8, or UTF-16 with a byte order mark, with any line
ends. A line has at most 16 MiB.

Members are printed in Kafka's order: first static members by instance ID, then
the others by member ID. A member without partitions has a minus. Names with
control characters are quoted.

Racks are ignored. A topic that a member names twice counts once. A topic without
a line of its own is ignored, with a warning.`

const example = `  $ rangeassign <<END
  topic a 3
  topic b 1
  member consumer-2  000000000001000161ffffffff
  member consumer-10 00000000000200016100016200000000
  member consumer-3  000000000000ffffffff
  END
  consumer-10: a=0,1 b=0
  consumer-2: a=2
  consumer-3: -

  $ rangeassign --json group.txt
  {
    "consumer-10": {"a":[0,1],"b":[0]},
    "consumer-2": {"a":[2]},
    "consumer-3": {}
  }

Exit codes: 0 success, 1 the output could not be written, 2 wrong usage or input.`
