#!/bin/sh
# Wrote known.txt and baseline.json, in a folder with the programs conform and go (the adapter) of this release.
# sed turns the first false of each answer into true, so some cases fail. conform adds those that the list lacks.
cat >known.txt <<'END'
# case surface verdict reason
event/retry-of-the-previous-*  mine  fail   retry accepts any offset, see #7

retry-of-one-* mine flaky für zwölf Äpfel
END
set -- --adapter mine='./go | sed -u s/false/true/' \
    'example-publish-*' 'retry-of-the-delivery-*' 'retry-of-the-previous-*' 'retry-of-one-*' 'ack-twice-*'
./conform run --write-known-failing known.txt "$@"
./conform run --known-failing known.txt --write-baseline baseline.json "$@"
