"""Finds, loads and calls the library, and turns its statuses into exceptions and log entries.

Importing eventbroker imports error, ffi, inspection and accelerate, so these import nothing slow.
"""
