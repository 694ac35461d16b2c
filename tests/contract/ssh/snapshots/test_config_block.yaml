test_multiline_value_is_rejected:
- The ProxyCommand setting of node a contains a newline, which is not allowed in an OpenSSH configuration file.
