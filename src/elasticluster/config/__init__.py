"""Parse and validate INI configuration files, reporting every error with its file and line.

`reader` parses the files, `expand` applies interpolation and defaults, and `resolve` combines sections into a
template. `configuration` ties these steps together.
"""
