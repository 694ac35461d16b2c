test_ipython_requires_shared_home_directories:
- 'IPython requires shared home directories: remove common_shared_home=none'
