"""Runs the handlers of serve and aserve, and the loops over consume.

The library decides what happens to a record. This package provides the threads and tasks.
"""
