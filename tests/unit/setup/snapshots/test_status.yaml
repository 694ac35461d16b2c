test_answer_that_makes_no_sense_is_an_error_that_names_the_program:
- '… printed invalid status JSON: Expecting value: line 1 column 1 (char 0)'
- '… printed invalid status JSON: ''list'' object has no attribute ''get'''
- '… printed invalid status JSON: string indices must be integers, not ''str'''
