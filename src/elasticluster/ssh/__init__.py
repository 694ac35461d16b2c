"""SSH connections, login probes and host key management.

============== ====================================================================
``probe``      :class:`~.probe.ParamikoProber`: logins and commands for the engine
``tunnel``     concurrent connections, optionally through a gateway
``connection`` one connection, directly or through a proxy command
``login``      host key verification, authentication and remote commands
``hostkeys``   host keys, their fingerprints and the known-hosts file
``client``     OpenSSH command lines and Paramiko clients
============== ====================================================================
"""
