test_workers_are_described:
- not responding to the controller
