test_prometheus_that_never_answers_is_named:
- Prometheus does not answer on port 9090
- Prometheus does not answer on port 9090
