# golangci-lint 2; run by ci/test.
version: "2"
run:
  build-tags: [ebtest, cluster] # the hook of the border's panic test and adapter-cluster are code, too
linters:
  default: standard
  enable:
    - copyloopvar
    - errorlint
    - forbidigo
    - gocritic
    - misspell
    - nilerr
    - revive
    - testifylint
    - unconvert
    - unparam
    - usetesting
  settings:
    errcheck:
      exclude-functions: # a line for a terminal: what cannot be printed cannot be reported either
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    forbidigo:
      forbid:
        - pattern: ^synctest\.Test$
          msg: call Test of conformance/bubble, or the race detector may crash
    gocritic:
      disabled-checks:
        - mapKey # tests of a decoder have blanks in their keys
    testifylint:
      disable:
        - encoded-compare # of what a command prints, the layout counts, too
        - require-error # a table reports all of its rows, not only the first that is wrong
  exclusions:
    rules:
      - path: example_test\.go
        linters: [errcheck] # an example shows the calls; what can fail in it cannot fail
      - path: ^cabi/
        linters: [revive] # cgo names what C calls: shim_go_event_publish
        text: "don't use underscores|exported func"
formatters:
  enable:
    - gofmt
