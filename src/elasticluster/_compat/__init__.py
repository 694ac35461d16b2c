"""What the Python API needs to accept the arguments and dictionaries of version 1.x."""
