test_malformed_status_output_gives_an_error_naming_the_status_script:
- '… printed invalid status JSON: Expecting value: line 1 column 1 (char 0)'
- '… printed invalid status JSON: ''list'' object has no attribute ''get'''
- '… printed invalid status JSON: string indices must be integers, not ''str'''
