test_status_reports_worker_states_and_reasons:
- not responding to the controller
