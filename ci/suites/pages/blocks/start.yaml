# How to test the blocks of the README and the recipes. ../entry_test.go explains the keys.

README.md:
  - starts: import os
    stop: billed book
    prints: billed book
  - starts: from datetime
    wrap: testing.py
    prints: ann

# ../recipe_test.go also runs the recipes under the faults that they must survive.
broker/docs/recipes.md:
  - starts: import sqlite3
    prints: sent a book
  - starts: from eventbroker
    prints: "False"
  - starts: import time
    wrap: clock.py
    prints: 1 waiting
  - starts: import time
    prints: a pen
  - starts: import time
    prints: a new code
  - starts: import time
    prints: "True"
  - starts: from contextlib
    stop: a newsletter
    prints: |
      a password
      a newsletter
  - starts: import time
    prints: billed in attempt 1
  - starts: from eventbroker
    stop: ready
    prints: ready
  - starts: "[Service]"
    skip: the tests have no systemd; after a change, run systemd-analyze verify on it
  - starts: docker run
    skip: the tests have no Docker engine, so this command has never run
