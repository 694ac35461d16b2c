"""Backups of /home and the volumes. Python 3.8, standard library only."""
