test_ctrl_c_exits_with_130:
- '

  Tunnel closed.

  '
test_unresponsive_page_is_not_opened:
- 'Page ''first'' is not responding on node page001.

  To restart the service: elasticluster setup pages

  If ssh reports ''administratively prohibited'', enable forwarding in the node''s sshd.

  '
