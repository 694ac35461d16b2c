test_connection_error_reports_url_and_cause[None-NoAnswerError-values2]:
- 'Cannot look: no response from https://cloud.example:…/v3: the connection was lost.'
- 'Cannot look: no response from http://nova.example/v2: the connection was lost.'
test_connection_error_reports_url_and_cause[cause0-NotReachedError-values0]:
- 'Cannot look: no response from https://cloud.example:…/v3: Connection refused.'
- 'Cannot look: no response from http://nova.example/v2: Connection refused.'
test_connection_error_reports_url_and_cause[cause1-NoAnswerError-values1]:
- 'Cannot look: no response from https://cloud.example:…/v3: timed out.'
- 'Cannot look: no response from http://nova.example/v2: timed out.'
