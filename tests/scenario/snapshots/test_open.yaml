test_ctrl_c_ends_it:
- '

  Tunnel closed.

  '
test_page_that_does_not_answer_is_not_opened:
- 'Page ''first'' is not responding on node page001.

  To restart the service: elasticluster setup pages

  If ssh reports ''administratively prohibited'', enable forwarding in the node''s sshd.

  '
