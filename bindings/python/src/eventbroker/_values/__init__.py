"""Checks and encodes arguments, and holds the named tuples that calls return.

Nothing here calls the library, waits or starts a thread.
"""
