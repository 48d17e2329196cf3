# How to test the blocks of the pages for operators. ../entry_test.go explains the keys.

broker/docs/cluster.md:
  - starts: // needs
    wrap: connect.go
    prints: true <nil>
  - starts: auto b
    wrap: connect.cpp
    prints: '1'
  - starts: var b
    wrap: connect.java
    prints: 'true'

broker/docs/cluster-operations.md:
  - starts: import os
    skip: it needs three servers with certificates

broker/docs/command.md:
  - starts: 4 problems
    source: broker/cmd/eventbroker/testdata/status.txt
  - starts: Topic orders
    source: broker/cmd/eventbroker/testdata/find.txt
  - starts: page, err := web.NewHandler
    wrap: page.go
    prints: 200 text/html; charset=utf-8
