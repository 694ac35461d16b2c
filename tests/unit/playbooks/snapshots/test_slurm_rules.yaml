test_node_version_must_be_compatible_with_controller[own4-controller4-22.05 24.05]:
- 'Slurm 22.05 is incompatible with the controller''s 24.05: nodes can be up to 2 releases older, but never newer; use an image with the controller''s release'
test_node_version_must_be_compatible_with_controller[own5-controller5-24.11 24.05]:
- 'Slurm 24.11 is incompatible with the controller''s 24.05: nodes can be up to 2 releases older, but never newer; use an image with the controller''s release'
test_node_version_must_be_compatible_with_controller[own6-controller6-20.11 21.08]:
- 'Slurm 20.11 is too old: use an image with 21.08 or newer'
