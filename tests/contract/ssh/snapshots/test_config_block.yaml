test_value_of_several_lines_is_refused:
- The ProxyCommand of node a has several lines, which a configuration file of OpenSSH cannot hold.
