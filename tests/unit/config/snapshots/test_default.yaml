test_default_config_write_failure_is_reported:
- '…: cannot write the default configuration: File exists: ''…'''
