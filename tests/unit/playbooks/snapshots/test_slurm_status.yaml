test_workers_are_described:
- does not answer the controller
