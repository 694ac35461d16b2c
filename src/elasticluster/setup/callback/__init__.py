"""Ansible callback plugins, loaded by path."""
