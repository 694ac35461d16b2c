"""What the Python API needs to accept the arguments and dictionaries of earlier releases."""
