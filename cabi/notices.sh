#!/usr/bin/env bash
# Prints the licences of the other projects whose code is in the library, or in the programs
# of these Go packages: cabi/notices.sh [PACKAGE...]. Everybody who distributes them must
# include the licences. The files cabi/NOTICES and bindings/python/NOTICES cover the
# library; with --check the command fails if they are not current.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."

notices() { GOOS='' GOARCH='' go run ./cabi/buildlib -notices -target "$target" "$@"; }

target=${GOOS-}/${GOARCH-}
case "$*" in
    '') notices ./cabi ;;
    --check) notices ./cabi | diff -u cabi/NOTICES - && diff -u bindings/python/NOTICES cabi/NOTICES ;;
    -*) echo 'usage: cabi/notices.sh [--check | PACKAGE...]' >&2 && exit 2 ;;
    *) notices "$@" ;;
esac
