test_archive_of_too_many_files_is_refused:
- 'Cannot import …: it contains … files; the limit is ….'
test_bomb_is_refused_before_it_goes_off:
- 'Cannot import …: its uncompressed size is … bytes; the limit is ….'
test_bomb_that_lies_about_its_size_is_refused:
- 'Cannot import …: it is not a valid ZIP archive (Bad CRC-32 for file ''slurm.json'').'
test_document_that_cannot_be_read_is_named[<lambda>-problem0]:
- … (slurm.json) was written by a newer version of ElastiCluster …
test_document_that_cannot_be_read_is_named[<lambda>-problem1]:
- … (slurm.json) was exported by a newer version of ElastiCluster (archive version 2; the latest supported is 1).
test_document_that_cannot_be_read_is_named[<lambda>-problem2]:
- '… (slurm.json) is corrupt: the version field is missing or invalid.'
test_document_that_cannot_be_read_is_named[<lambda>-problem3]:
- '… (slurm.json) is corrupt: it is a state file, not an exported cluster.'
test_document_that_cannot_be_read_is_named[<lambda>-problem4]:
- '… (slurm.json) is corrupt: it is a state file, not an exported cluster.'
test_document_that_cannot_be_read_is_named[<lambda>-problem5]:
- '… (slurm.json) is corrupt: cluster: missing: uuid.'
test_encrypted_member_is_refused:
- …the member 'slurm.json' is encrypted.
test_file_without_a_cluster_is_refused[-problem0]:
- 'Cannot import …: it is not a valid ZIP archive (File is not a zip file).'
test_file_without_a_cluster_is_refused[\x1f\x8b\x08-problem1]:
- 'Cannot import …: it is not a valid ZIP archive (File is not a zip file).'
test_file_without_a_cluster_is_refused[data3-problem3]:
- 'Cannot import …: it contains no cluster.'
test_file_without_a_cluster_is_refused[data4-problem4]:
- 'Cannot import …: it contains multiple clusters: a.json, b.yaml.'
test_file_without_a_cluster_is_refused[f884da11]:
- 'Cannot import …: it contains no cluster.'
test_huge_file_is_refused_unread:
- 'Cannot import …: its size is … bytes; the limit is ….

  Nothing was imported. Use an archive created by `elasticluster export`.'
test_key_that_is_none_is_refused[archive0-problem0]:
- 'Cannot import …: its private key is invalid.'
test_key_that_is_none_is_refused[archive1-problem1]:
- 'Cannot import …: its public key is invalid.'
test_marked_member_in_a_folder_is_refused:
- 'Cannot import …: ''a/slurm.json'' is not a cluster file.'
test_name_that_no_cluster_can_have_is_refused:
- 'Cannot import …: Invalid cluster name ''-x''.'
test_pipe_folder_or_missing_file_is_refused_at_once:
- 'Cannot import …: it is not a regular file.

  Nothing was imported. Use an archive created by `elasticluster export`.'
- 'Cannot import …: it is not a regular file.

  Nothing was imported. Use an archive created by `elasticluster export`.'
- '…Cannot read …/none.zip: No such file or directory.'
test_rare_compression_is_refused[12]:
- 'Cannot import …: the member ''slurm.json'' uses an unsupported compression method.'
test_rare_compression_is_refused[14]:
- 'Cannot import …: the member ''slurm.json'' uses an unsupported compression method.'
test_record_that_is_nested_too_deeply_is_refused:
- …'slurm.json' is nested too deeply.
test_record_that_no_cluster_has_is_refused[<lambda>-problem0]:
- 'Cannot import …: ''../x'' is not a valid cluster UUID.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem10]:
- 'Cannot import …: ''…'' is not a valid node kind.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem11]:
- 'Cannot import …: ''a??[31mRED'' is not a valid template name.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem1]:
- 'Cannot import …: the file for cluster ''slurm'' contains cluster ''other''.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem2]:
- 'Cannot import …: node ''compute001'' has an invalid name, user, address or host key.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem3]:
- 'Cannot import …: node ''compute001'' has an invalid name, user, address or host key.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem4]:
- 'Cannot import …: node ''compute001'' has an invalid name, user, address or host key.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem5]:
- 'Cannot import …: node ''../x'' has an invalid name, user, address or host key.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem6]:
- 'Cannot import …: node ''compute001'' has an invalid name, user, address or host key.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem7]:
- 'Cannot import …: node ''compute001'' has an invalid SSH port: -5.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem8]:
- 'Cannot import …: ''?[31mx?'' is not a valid node kind.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem9]:
- 'Cannot import …: ''a?b'' is not a valid flavor name.'
test_two_marked_clusters_are_refused:
- 'Cannot import …: it contains multiple clusters: other.json, slurm.json.'
test_unsafe_member_is_named[../.ssh/authorized_keys-problem1]:
- 'Cannot import …: the member ''../.ssh/authorized_keys'' has a path outside the archive.'
test_unsafe_member_is_named[..\\b-problem5]:
- 'Cannot import …: the member ''..\b'' has a path outside the archive.'
test_unsafe_member_is_named[/etc/cron.d/job-problem0]:
- 'Cannot import …: the member ''/etc/cron.d/job'' has a path outside the archive.'
test_unsafe_member_is_named[C:boot.ini-problem6]:
- 'Cannot import …: the member ''C:boot.ini'' has a path outside the archive.'
test_unsafe_member_is_named[SLURM.key-problem17]:
- 'Cannot import …: the member ''slurm.key'' appears 2 times.'
test_unsafe_member_is_named[a/../../b-problem2]:
- 'Cannot import …: the member ''a/../../b'' has a path outside the archive.'
test_unsafe_member_is_named[a/./b-problem3]:
- 'Cannot import …: the member ''a/./b'' has a path outside the archive.'
test_unsafe_member_is_named[a//b-problem4]:
- 'Cannot import …: the member ''a//b'' has a path outside the archive.'
test_unsafe_member_is_named[a/COM1.txt-problem9]:
- 'Cannot import …: the member ''a/COM1.txt'' has a reserved device name.'
test_unsafe_member_is_named[a/b.PKL-problem15]:
- 'Cannot import …: the member ''a/b.PKL'' is a pickle, which can execute code when loaded.'
test_unsafe_member_is_named[a\nb-problem7]:
- …the member 'a?b' has unprintable characters in its name.
test_unsafe_member_is_named[name10-problem10]:
- …the member 'link' is a link or a device.
test_unsafe_member_is_named[name11-problem11]:
- …the member 'link' is a link or a device.
test_unsafe_member_is_named[name12-problem12]:
- …the member 'link' is a link or a device.
test_unsafe_member_is_named[name13-problem13]:
- …the member 'link' is a link or a device.
test_unsafe_member_is_named[nul-problem8]:
- 'Cannot import …: the member ''nul'' has a reserved device name.'
test_unsafe_member_is_named[old.pickle-problem14]:
- 'Cannot import …: the member ''old.pickle'' is a pickle, which can execute code when loaded.'
test_unsafe_member_is_named[slurm.json-problem16]:
- 'Cannot import …: the member ''slurm.json'' appears 2 times.'
