"""Node setup with Ansible: validation, inventory generation, playbook runs and event handling."""
