test_default_that_cannot_be_written_is_told:
- '…: the default configuration cannot be written: …'
