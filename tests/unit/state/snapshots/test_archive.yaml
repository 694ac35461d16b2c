test_archive_of_too_many_files_is_refused:
- …it holds 1001 files, more than 1000.
test_bomb_is_refused_before_it_goes_off:
- …unpacked it would have 67108865 bytes, more than 67108864.
test_bomb_that_lies_about_its_size_is_refused:
- …it is not a ZIP archive, or a damaged one (Bad CRC-32 for file 'slurm.json').
test_document_that_cannot_be_read_is_named[<lambda>-problem0]:
- … (slurm.json) was written by a newer version of ElastiCluster …
test_document_that_cannot_be_read_is_named[<lambda>-problem1]:
- … (slurm.json) is an archive of a newer version of ElastiCluster …
test_document_that_cannot_be_read_is_named[<lambda>-problem2]:
- '… (slurm.json) is damaged: it has no version, so this program did not write it.…'
test_document_that_cannot_be_read_is_named[<lambda>-problem3]:
- '… (slurm.json) is damaged: it is the file of a stored cluster and not of an exported …'
test_document_that_cannot_be_read_is_named[<lambda>-problem4]:
- '… (slurm.json) is damaged: it is the file of a stored cluster and …'
test_document_that_cannot_be_read_is_named[<lambda>-problem5]:
- '… (slurm.json) is damaged: cluster: missing: uuid.…'
test_encrypted_member_is_refused:
- …the member 'slurm.json' is encrypted.
test_file_without_a_cluster_is_refused[-problem0]:
- …it is not a ZIP archive, or a damaged one (File is not a zip file).
test_file_without_a_cluster_is_refused[\x1f\x8b\x08-problem1]:
- …it is not a ZIP archive, or a damaged one (File is not a zip file).
test_file_without_a_cluster_is_refused[data3-problem3]:
- …it holds no cluster.
test_file_without_a_cluster_is_refused[data4-problem4]:
- '…it holds more than one cluster: a.json, b.yaml.'
test_file_without_a_cluster_is_refused[f884da11]:
- …it holds no cluster.
test_huge_file_is_refused_unread:
- …it has 1099511627776 bytes, more than 16777216…
test_key_that_is_none_is_refused[archive0-problem0]:
- …the private key in it is none.
test_key_that_is_none_is_refused[archive1-problem1]:
- …the public key in it is none.
test_marked_member_in_a_folder_is_refused:
- …'a/slurm.json' is no file of a cluster.
test_name_that_no_cluster_can_have_is_refused:
- …'-x' cannot be the name of a cluster.
test_pipe_folder_or_missing_file_is_refused_at_once:
- …it is not a file…
- …it is not a file…
- '…Cannot read …/none.zip: No such file or directory.'
test_rare_compression_is_refused[12]:
- …the member 'slurm.json' is packed in a way that is not in use here.
test_rare_compression_is_refused[14]:
- …the member 'slurm.json' is packed in a way that is not in use here.
test_record_that_is_nested_too_deeply_is_refused:
- …'slurm.json' is nested too deeply.
test_record_that_no_cluster_has_is_refused[<lambda>-problem0]:
- …'../x' is no UUID of a cluster.
test_record_that_no_cluster_has_is_refused[<lambda>-problem10]:
- …'…' is no kind of node.
test_record_that_no_cluster_has_is_refused[<lambda>-problem11]:
- …'a??[31mRED' is the name of no template.
test_record_that_no_cluster_has_is_refused[<lambda>-problem1]:
- …the file of cluster 'slurm' holds cluster 'other'.
test_record_that_no_cluster_has_is_refused[<lambda>-problem2]:
- …node 'compute001' has a name, user, address or host key that is none.
test_record_that_no_cluster_has_is_refused[<lambda>-problem3]:
- …node 'compute001' has a name, user, address or host key that is none.
test_record_that_no_cluster_has_is_refused[<lambda>-problem4]:
- …node 'compute001' has a name, user, address or host key that is none.
test_record_that_no_cluster_has_is_refused[<lambda>-problem5]:
- …node '../x' has a name, user, address or host key that is none.
test_record_that_no_cluster_has_is_refused[<lambda>-problem6]:
- …node 'compute001' has a name, user, address or host key that is none.
test_record_that_no_cluster_has_is_refused[<lambda>-problem7]:
- '…node ''compute001'' has no port of SSH: -5.'
test_record_that_no_cluster_has_is_refused[<lambda>-problem8]:
- …'?[31mx?' is no kind of node.
test_record_that_no_cluster_has_is_refused[<lambda>-problem9]:
- …'a?b' is the name of no flavor.
test_two_marked_clusters_are_refused:
- '…it holds more than one cluster: other.json, slurm.json.'
test_unsafe_member_is_named[../.ssh/authorized_keys-problem1]:
- …the member '../.ssh/authorized_keys' has a path that leads out of the archive.
test_unsafe_member_is_named[..\\b-problem5]:
- …the member '..\b' has a path that leads out of the archive.
test_unsafe_member_is_named[/etc/cron.d/job-problem0]:
- …the member '/etc/cron.d/job' has a path that leads out of the archive.
test_unsafe_member_is_named[C:boot.ini-problem6]:
- …the member 'C:boot.ini' has a path that leads out of the archive.
test_unsafe_member_is_named[SLURM.key-problem17]:
- …the member 'slurm.key' is in it 2 times.
test_unsafe_member_is_named[a/../../b-problem2]:
- …the member 'a/../../b' has a path that leads out of the archive.
test_unsafe_member_is_named[a/./b-problem3]:
- …the member 'a/./b' has a path that leads out of the archive.
test_unsafe_member_is_named[a//b-problem4]:
- …the member 'a//b' has a path that leads out of the archive.
test_unsafe_member_is_named[a/COM1.txt-problem9]:
- …the member 'a/COM1.txt' has the name of a device.
test_unsafe_member_is_named[a/b.PKL-problem15]:
- …the member 'a/b.PKL' is a pickle, which may run programs when it is read.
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
- …the member 'nul' has the name of a device.
test_unsafe_member_is_named[old.pickle-problem14]:
- …the member 'old.pickle' is a pickle, which may run programs when it is read.
test_unsafe_member_is_named[slurm.json-problem16]:
- …the member 'slurm.json' is in it 2 times.
