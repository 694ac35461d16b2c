test_first_signal_is_a_keyboard_interrupt_and_gives_the_exit_status[1-129]:
- '

  Interrupted: saving state. Press Ctrl-C again to exit immediately.

  '
test_first_signal_is_a_keyboard_interrupt_and_gives_the_exit_status[15-143]:
- '

  Interrupted: saving state. Press Ctrl-C again to exit immediately.

  '
test_first_signal_is_a_keyboard_interrupt_and_gives_the_exit_status[2-130]:
- '

  Interrupted: saving state. Press Ctrl-C again to exit immediately.

  '
