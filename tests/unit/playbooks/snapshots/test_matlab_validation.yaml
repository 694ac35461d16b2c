test_image_without_parallel_server_is_rejected[None-matlab_root]:
- 'MATLAB not found in …: use an image that includes it, or set matlab_root'
test_image_without_parallel_server_is_rejected[commands1-R2019b]:
- 'MATLAB in … lacks Parallel Server or is older than R2019b: choose another image'
test_image_without_parallel_server_is_rejected[commands2-R2022a]:
- 'MATLAB in … is older than R2022a: choose an image with a newer release'
test_setting_that_needs_a_password_is_rejected:
- 'SECURITY_LEVEL cannot be changed: the job manager would ask for a password'
