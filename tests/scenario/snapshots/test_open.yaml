test_ctrl_c_exits_with_130:
- '

  Tunnel closed.

  '
test_open_command_fails_if_the_web_service_does_not_respond:
- 'Page ''first'' is not responding on node page001.

  To restart the service: elasticluster setup pages

  If ssh reports ''administratively prohibited'', enable forwarding in the node''s sshd.

  '
