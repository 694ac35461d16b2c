test_default_that_cannot_be_written_is_told:
- '…: cannot write the default configuration: File exists: ''…'''
