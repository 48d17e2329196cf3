#!/bin/sh
# Wrote report.json, in a folder with the programs conform and go (the adapter) of this release.
# sed turns the first false of each answer into true, so some cases fail.
echo 'retry-of-the-previous-offset-is-false mine fail retry accepts any offset' >known.txt
./conform run --adapter mine='./go | sed -u s/false/true/' --known-failing known.txt --json report.json --commit a5c96e7 \
    'example-publish-*' 'retry-of-the-delivery-*' 'retry-of-the-previous-*' 'retry-of-one-*' batch-publish-keeps-to-max-payload
