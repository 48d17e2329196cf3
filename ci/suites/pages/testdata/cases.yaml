system: event
cases:
# BLOCK
