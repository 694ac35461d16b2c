test_first_signal_raises_keyboard_interrupt_and_sets_exit_status[1-129]:
- '

  Interrupted: saving state. Press Ctrl-C again to exit immediately.

  '
test_first_signal_raises_keyboard_interrupt_and_sets_exit_status[15-143]:
- '

  Interrupted: saving state. Press Ctrl-C again to exit immediately.

  '
test_first_signal_raises_keyboard_interrupt_and_sets_exit_status[2-130]:
- '

  Interrupted: saving state. Press Ctrl-C again to exit immediately.

  '
