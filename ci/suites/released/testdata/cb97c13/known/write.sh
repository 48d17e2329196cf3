#!/bin/sh
# Wrote known.txt, and checked it in a folder with the programs conform and go (the adapter) of this release.
# sed turns the first false of each answer into true, so some cases fail.
cat >known.txt <<'END'
# case                                 surface  verdict  reason
retry-of-the-previous-offset-is-false  mine     fail     retry accepts any offset

ack-in-another-group-is-false          mine     fail     ack ignores the group
END
./conform run --adapter mine='./go | sed -u s/false/true/' --known-failing known.txt \
    'example-publish-*' 'retry-of-the-previous-*' ack-in-another-group-is-false
