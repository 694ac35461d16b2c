test_home_directories_have_to_be_shared:
- 'IPython requires shared home directories: remove common_shared_home=none'
