test_value_of_several_lines_is_refused:
- The ProxyCommand setting of node a contains a newline, which is not allowed in an OpenSSH configuration file.
