test_journal_and_key_owned_by_another_user_are_rejected[json]:
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
test_journal_and_key_owned_by_another_user_are_rejected[multi]:
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
test_journal_and_key_owned_by_another_user_are_rejected[pickle]:
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
test_journal_and_key_owned_by_another_user_are_rejected[yaml]:
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
- '… is owned by user …, not user …. It was not loaded because it could run commands with your privileges.

  If you trust the file, run `chown …`. Otherwise move it elsewhere, or run the command as its owner.'
