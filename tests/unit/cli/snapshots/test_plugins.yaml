test_broken_plugin_is_skipped_with_a_warning_naming_its_package[alias]:
- 'Warning: skipping command ''alias'' from package odd 2.5: duplicate command name stop.

  '
test_broken_plugin_is_skipped_with_a_warning_naming_its_package[attribute]:
- 'Warning: skipping command ''attribute'' from package odd 2.5: AttributeError: module ''odd_commands'' has no attribute ''Any''.

  '
test_broken_plugin_is_skipped_with_a_warning_naming_its_package[clash]:
- 'Warning: skipping command ''clash'' from package odd 2.5: duplicate command name list.

  '
test_broken_plugin_is_skipped_with_a_warning_naming_its_package[exiting]:
- 'Warning: skipping command ''exiting'' from package odd 2.5: SystemExit: 3.

  '
test_broken_plugin_is_skipped_with_a_warning_naming_its_package[foreign]:
- 'Warning: skipping command ''foreign'' from package odd 2.5: odd_commands:Any is not a subclass of elasticluster.subcommands.AbstractCommand.

  '
test_broken_plugin_is_skipped_with_a_warning_naming_its_package[half]:
- 'Warning: skipping command ''half'' from package odd 2.5: RuntimeError: half done.

  '
test_broken_plugin_is_skipped_with_a_warning_naming_its_package[missing]:
- 'Warning: skipping command ''missing'' from package odd 2.5: ModuleNotFoundError: No module named ''no_such_module''.

  '
test_broken_plugin_is_skipped_with_a_warning_naming_its_package[no_class]:
- 'Warning: skipping command ''no_class'' from package odd 2.5: odd_commands:Any is not a subclass of elasticluster.subcommands.AbstractCommand.

  '
test_broken_plugin_is_skipped_with_a_warning_naming_its_package[raising]:
- 'Warning: skipping command ''raising'' from package odd 2.5: ZeroDivisionError: division by zero.

  '
