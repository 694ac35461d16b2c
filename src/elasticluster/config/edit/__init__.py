"""Change a template in its file, leaving the rest of the file as it is."""
