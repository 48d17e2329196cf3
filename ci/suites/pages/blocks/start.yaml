# How to test the blocks of the README, the tutorial and the recipes. ../entry_test.go explains the keys.

README.md:
  - starts: import os
    stop: billed book

broker/docs/tutorial.md:
  - {starts: "# shop.py", skip: ../tutorial_test.go follows the whole page}
  - {starts: "# worker.py", skip: likewise}
  - {starts: "# test_shop.py", skip: likewise}

# ../recipe_test.go also runs the recipes under the faults that they must survive.
broker/docs/recipes.md:
  - starts: from eventbroker
    stop: ready
    prints: ready
  - starts: "[Service]"
    skip: the tests have no systemd; after a change, run systemd-analyze verify on it
  - starts: docker run
    skip: the tests have no Docker engine, so this command has never run
  - starts: import sqlite3
    prints: sent a book
  - starts: from eventbroker
    stop: "False"
    prints: "False"
  - starts: import time
    wrap: clock.py
    stop: 1 waiting
    prints: 1 waiting
  - starts: import time
    prints: a pen
  - starts: from contextlib
    stop: a newsletter
    prints: |
      a password
      a newsletter
  - starts: from django
    skip: it needs Django and PostgreSQL, so bindings/python/tests/django_worker.py runs it
