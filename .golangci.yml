# golangci-lint 2; run by ci/test.
version: "2"
run:
  build-tags: [ebtest, cluster] # the hook of the border's panic test and adapter-cluster are code, too
linters:
  default: standard
  enable:
    - copyloopvar
    - depguard
    - errorlint
    - forbidigo
    - gocritic
    - lll
    - misspell
    - nilerr
    - revive
    - testifylint
    - unconvert
    - unparam
    - usetesting
  settings:
    depguard: # what each package may import; tests may import more
      rules:
        product:
          files: ["**/broker/**", "**/cabi/**", "**/bindings/**", "!$test"]
          deny:
            - {pkg: github.com/eventbroker/eventbroker/conformance, desc: the product does not import its kit}
            - {pkg: github.com/eventbroker/eventbroker/cases, desc: the product does not import its cases}
            - {pkg: github.com/eventbroker/eventbroker/ci, desc: the product does not import its suites}
        homes:
          files: ["**/broker/file/**", "**/broker/cluster/**", "**/broker/pubsub/disk/**", "!$test"]
          deny: [{pkg: math/rand, desc: forked processes draw the same numbers; use broker/internal/random}]
        cluster-state: # it is the same in all replicas, so it has no log and no chance
          files: ["**/broker/cluster/internal/**", "!$test"]
          deny: [{pkg: log}, {pkg: os}, {pkg: github.com/eventbroker/eventbroker/broker/internal/random}]
        # The packages of the event broker, from the bottom up.
        base:
          files: ["**/broker/event/internal/base/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - &broker github.com/eventbroker/eventbroker/broker$
        pqueue:
          files: ["**/broker/event/internal/pqueue/*.go", "!$test"]
          list-mode: strict
          allow: [$gostd]
        sleep:
          files: ["**/broker/event/internal/sleep/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - &futex github.com/eventbroker/eventbroker/broker/internal/futex$
            - &base github.com/eventbroker/eventbroker/broker/event/internal/base$
        block:
          files: ["**/broker/event/internal/block/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - &remote github.com/eventbroker/eventbroker/broker/internal/remote$
        stored:
          files: ["**/broker/event/internal/stored/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - *broker
            - &codec github.com/eventbroker/eventbroker/broker/internal/codec$
            - *remote
            - *base
            - &block github.com/eventbroker/eventbroker/broker/event/internal/block$
            - &pqueue github.com/eventbroker/eventbroker/broker/event/internal/pqueue$
        snapshot:
          files: ["**/broker/event/internal/snapshot/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - *broker
            - *codec
            - *remote
            - *base
            - *block
            - *pqueue
            - &stored github.com/eventbroker/eventbroker/broker/event/internal/stored$
        protocol:
          files: ["**/broker/event/internal/protocol/*.go", "!$test"]
          list-mode: strict
          allow: [$gostd, *codec, *remote, *base]
        core:
          files: ["**/broker/event/internal/core/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - *broker
            - *codec
            - &namelist github.com/eventbroker/eventbroker/broker/internal/namelist$
            - &offsetlog github.com/eventbroker/eventbroker/broker/internal/offsetlog$
            - *remote
            - *base
            - *block
            - *pqueue
            - &sleep github.com/eventbroker/eventbroker/broker/event/internal/sleep$
            - *stored
        inspect:
          files: ["**/broker/event/internal/inspect/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - *broker
            - *remote
            - *base
            - &core github.com/eventbroker/eventbroker/broker/event/internal/core$
        client:
          files: ["**/broker/event/internal/client/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - *broker
            - *codec
            - *remote
            - *base
            - &ctxerr github.com/eventbroker/eventbroker/broker/internal/ctxerr$
            - &notice github.com/eventbroker/eventbroker/broker/notice$
            - &protocol github.com/eventbroker/eventbroker/broker/event/internal/protocol$
        machine:
          files: ["**/broker/event/internal/machine/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - *broker
            - *codec
            - *remote
            - *base
            - *block
            - *core
            - &inspect github.com/eventbroker/eventbroker/broker/event/internal/inspect$
            - *protocol
            - &snapshot github.com/eventbroker/eventbroker/broker/event/internal/snapshot$
            - *stored
        problem:
          files: ["**/broker/event/problem/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - *broker
            - github.com/eventbroker/eventbroker/broker/internal/figure$
            - &membername github.com/eventbroker/eventbroker/broker/internal/membername$
            - *namelist
            - *remote
            - *base
        event:
          files: ["**/broker/event/*.go", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - *broker
            - &service github.com/eventbroker/eventbroker/broker/event/service$
            - *notice
            - github.com/eventbroker/eventbroker/broker/event/internal/access$
            - *ctxerr
            - &handler github.com/eventbroker/eventbroker/broker/internal/handler$
            - github.com/eventbroker/eventbroker/broker/holder$
            - *membername
            - *namelist
            - github.com/eventbroker/eventbroker/broker/event/problem$
            - *remote
            - *base
            - &client github.com/eventbroker/eventbroker/broker/event/internal/client$
            - *core
            - *inspect
            - &machine github.com/eventbroker/eventbroker/broker/event/internal/machine$
            - *protocol
        service: # it reaches the broker only through its interface Member
          files: ["**/broker/event/service/*.go", "!$test"]
          deny: [{pkg: github.com/eventbroker/eventbroker/broker/event}]
    errcheck:
      exclude-functions: # a line for a terminal: what cannot be printed cannot be reported either
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    forbidigo:
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|AfterFunc|NewTimer|NewTicker|Tick)$
          msg: the state of a cluster has only the time of its log
    gocritic:
      disabled-checks:
        - mapKey # tests of a decoder have blanks in their keys
    lll:
      line-length: 120
      tab-width: 4
    testifylint:
      disable:
        - encoded-compare # of what a command prints, the layout counts, too
        - require-error # a table reports all of its rows, not only the first that is wrong
  exclusions:
    rules:
      - path-except: ^broker/cluster/internal/
        linters: [forbidigo]
        text: the time of its log
      - path-except: ^(broker|cabi)/
        linters: [lll]
      - path: example_test\.go
        linters: [errcheck] # an example shows the calls; what can fail in it cannot fail
      - path: ^cabi/
        linters: [revive] # cgo names what C calls: shim_go_event_publish
        text: "don't use underscores|exported func"
formatters:
  enable:
    - gofmt
