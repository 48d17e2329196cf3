#!/usr/bin/env bash
# Prints the licences of the other projects whose code is in the library, or in the programs
# of these Go packages: cabi/notices.sh [PACKAGE...]. Everybody who distributes them must
# include the licences. cabi/NOTICES covers the library, and bindings/python/NOTICES also
# the command. --check fails if these files are not current, and --update writes them.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."

notices() { GOOS='' GOARCH='' go run ./cabi/buildlib -notices "$@"; }

wheel=(./cabi ./broker/cmd/eventbroker)
case "$*" in
    '') notices ./cabi ;;
    --check) notices ./cabi | diff -u cabi/NOTICES - && notices "${wheel[@]}" | diff -u bindings/python/NOTICES - ;;
    --update) notices ./cabi >cabi/NOTICES && notices "${wheel[@]}" >bindings/python/NOTICES ;;
    -*) echo 'usage: cabi/notices.sh [--check | --update | PACKAGE...]' >&2 && exit 2 ;;
    *) notices "$@" ;;
esac
