"""List, send and receive files, on a node and on the user's computer. Both `cp` and `run` use it."""
