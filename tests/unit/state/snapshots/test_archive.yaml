test_archive_with_too_many_files_is_rejected:
- 'Cannot import …: it contains … files; the limit is ….'
test_zip_bomb_is_rejected_before_extraction:
- 'Cannot import …: its uncompressed size is … bytes; the limit is ….'
test_zip_bomb_with_a_forged_size_is_rejected:
- 'Cannot import …: it is not a valid ZIP archive (Bad CRC-32 for file ''slurm.json'').'
test_unreadable_cluster_document_is_reported[<lambda>-problem0]:
- … (slurm.json) was written by a newer version of ElastiCluster …
test_unreadable_cluster_document_is_reported[<lambda>-problem1]:
- … (slurm.json) was exported by a newer version of ElastiCluster (archive version 2; the latest supported is 1).
test_unreadable_cluster_document_is_reported[<lambda>-problem2]:
- '… (slurm.json) is corrupt: the version field is missing or invalid.'
test_unreadable_cluster_document_is_reported[<lambda>-problem3]:
- '… (slurm.json) is corrupt: it is a state file, not an exported cluster.'
test_unreadable_cluster_document_is_reported[<lambda>-problem4]:
- '… (slurm.json) is corrupt: it is a state file, not an exported cluster.'
test_unreadable_cluster_document_is_reported[<lambda>-problem5]:
- '… (slurm.json) is corrupt: cluster: missing: uuid.'
test_encrypted_zip_entry_is_rejected:
- …the member 'slurm.json' is encrypted.
test_file_without_a_cluster_is_rejected[-problem0]:
- 'Cannot import …: it is not a valid ZIP archive (File is not a zip file).'
test_file_without_a_cluster_is_rejected[\x1f\x8b\x08-problem1]:
- 'Cannot import …: it is not a valid ZIP archive (File is not a zip file).'
test_file_without_a_cluster_is_rejected[data3-problem3]:
- 'Cannot import …: it contains no cluster.'
test_file_without_a_cluster_is_rejected[data4-problem4]:
- 'Cannot import …: it contains multiple clusters: a.json, b.yaml.'
test_file_without_a_cluster_is_rejected[f884da11]:
- 'Cannot import …: it contains no cluster.'
test_oversized_file_is_rejected_before_reading:
- 'Cannot import …: its size is … bytes; the limit is ….

  Nothing was imported. Use an archive created by `elasticluster export`.'
test_invalid_key_is_rejected[archive0-problem0]:
- 'Cannot import …: its private key is invalid.'
test_invalid_key_is_rejected[archive1-problem1]:
- 'Cannot import …: its public key is invalid.'
test_cluster_file_in_a_subdirectory_is_rejected:
- 'Cannot import …: ''a/slurm.json'' is not a cluster file.'
test_invalid_cluster_name_is_rejected:
- 'Cannot import …: Invalid cluster name ''-x''.'
test_fifo_directory_or_missing_file_is_rejected:
- 'Cannot import …: it is not a regular file.

  Nothing was imported. Use an archive created by `elasticluster export`.'
- 'Cannot import …: it is not a regular file.

  Nothing was imported. Use an archive created by `elasticluster export`.'
- '…Cannot read …/none.zip: No such file or directory.'
test_unsupported_compression_is_rejected[12]:
- 'Cannot import …: the member ''slurm.json'' uses an unsupported compression method.'
test_unsupported_compression_is_rejected[14]:
- 'Cannot import …: the member ''slurm.json'' uses an unsupported compression method.'
test_excessively_nested_record_is_rejected:
- …'slurm.json' is nested too deeply.
test_invalid_cluster_record_is_rejected[<lambda>-problem0]:
- 'Cannot import …: ''../x'' is not a valid cluster UUID.'
test_invalid_cluster_record_is_rejected[<lambda>-problem10]:
- 'Cannot import …: ''…'' is not a valid node kind.'
test_invalid_cluster_record_is_rejected[<lambda>-problem11]:
- 'Cannot import …: ''a??[31mRED'' is not a valid template name.'
test_invalid_cluster_record_is_rejected[<lambda>-problem1]:
- 'Cannot import …: the file for cluster ''slurm'' contains cluster ''other''.'
test_invalid_cluster_record_is_rejected[<lambda>-problem2]:
- 'Cannot import …: node ''compute001'' has an invalid name, user, address or host key.'
test_invalid_cluster_record_is_rejected[<lambda>-problem3]:
- 'Cannot import …: node ''compute001'' has an invalid name, user, address or host key.'
test_invalid_cluster_record_is_rejected[<lambda>-problem4]:
- 'Cannot import …: node ''compute001'' has an invalid name, user, address or host key.'
test_invalid_cluster_record_is_rejected[<lambda>-problem5]:
- 'Cannot import …: node ''../x'' has an invalid name, user, address or host key.'
test_invalid_cluster_record_is_rejected[<lambda>-problem6]:
- 'Cannot import …: node ''compute001'' has an invalid name, user, address or host key.'
test_invalid_cluster_record_is_rejected[<lambda>-problem7]:
- 'Cannot import …: node ''compute001'' has an invalid SSH port: -5.'
test_invalid_cluster_record_is_rejected[<lambda>-problem8]:
- 'Cannot import …: ''?[31mx?'' is not a valid node kind.'
test_invalid_cluster_record_is_rejected[<lambda>-problem9]:
- 'Cannot import …: ''a?b'' is not a valid flavor name.'
test_archive_with_two_cluster_files_is_rejected:
- 'Cannot import …: it contains multiple clusters: other.json, slurm.json.'
test_zip_entry_with_an_unsafe_path_is_rejected[../.ssh/authorized_keys-problem1]:
- 'Cannot import …: the member ''../.ssh/authorized_keys'' has a path outside the archive.'
test_zip_entry_with_an_unsafe_path_is_rejected[..\\b-problem5]:
- 'Cannot import …: the member ''..\b'' has a path outside the archive.'
test_zip_entry_with_an_unsafe_path_is_rejected[/etc/cron.d/job-problem0]:
- 'Cannot import …: the member ''/etc/cron.d/job'' has a path outside the archive.'
test_zip_entry_with_an_unsafe_path_is_rejected[C:boot.ini-problem6]:
- 'Cannot import …: the member ''C:boot.ini'' has a path outside the archive.'
test_zip_entry_with_an_unsafe_path_is_rejected[SLURM.key-problem17]:
- 'Cannot import …: the member ''slurm.key'' appears 2 times.'
test_zip_entry_with_an_unsafe_path_is_rejected[a/../../b-problem2]:
- 'Cannot import …: the member ''a/../../b'' has a path outside the archive.'
test_zip_entry_with_an_unsafe_path_is_rejected[a/./b-problem3]:
- 'Cannot import …: the member ''a/./b'' has a path outside the archive.'
test_zip_entry_with_an_unsafe_path_is_rejected[a//b-problem4]:
- 'Cannot import …: the member ''a//b'' has a path outside the archive.'
test_zip_entry_with_an_unsafe_path_is_rejected[a/COM1.txt-problem9]:
- 'Cannot import …: the member ''a/COM1.txt'' has a reserved device name.'
test_zip_entry_with_an_unsafe_path_is_rejected[a/b.PKL-problem15]:
- 'Cannot import …: the member ''a/b.PKL'' is a pickle, which can execute code when loaded.'
test_zip_entry_with_an_unsafe_path_is_rejected[a\nb-problem7]:
- …the member 'a?b' has unprintable characters in its name.
test_zip_entry_with_an_unsafe_path_is_rejected[name10-problem10]:
- …the member 'link' is a link or a device.
test_zip_entry_with_an_unsafe_path_is_rejected[name11-problem11]:
- …the member 'link' is a link or a device.
test_zip_entry_with_an_unsafe_path_is_rejected[name12-problem12]:
- …the member 'link' is a link or a device.
test_zip_entry_with_an_unsafe_path_is_rejected[name13-problem13]:
- …the member 'link' is a link or a device.
test_zip_entry_with_an_unsafe_path_is_rejected[nul-problem8]:
- 'Cannot import …: the member ''nul'' has a reserved device name.'
test_zip_entry_with_an_unsafe_path_is_rejected[old.pickle-problem14]:
- 'Cannot import …: the member ''old.pickle'' is a pickle, which can execute code when loaded.'
test_zip_entry_with_an_unsafe_path_is_rejected[slurm.json-problem16]:
- 'Cannot import …: the member ''slurm.json'' appears 2 times.'
