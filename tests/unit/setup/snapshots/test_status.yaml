test_malformed_status_output_gives_an_error_naming_the_status_script:
- 'frontend001 sent an invalid reply to …: expected JSON, found nothing'
- 'frontend001 sent an invalid reply to …: expected a mapping, found a list'
- 'frontend001 sent an invalid reply to …: missing: workers'
- 'frontend001 sent an invalid reply to …: workers.compute001: expected a mapping, found a string'
