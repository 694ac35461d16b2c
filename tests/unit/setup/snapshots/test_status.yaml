test_answer_that_makes_no_sense_is_an_error_that_names_the_program:
- '…roles/slurm/files/status.py printed something else than its status in JSON: …'
- '…roles/slurm/files/status.py printed something else than its status in JSON: …'
- '…roles/slurm/files/status.py printed something else than its status in JSON: …'
