#!/usr/bin/env python3
# expect: HOME=/home/debian
import os
import re

SESSION = r"ELASTICLUSTER_(TASKS?|RUN)$|SSH_|XDG_|DBUS_|MOTD_SHOWN|_CONDOR_ANCESTOR|OLDPWD|_$"
SESSION += "|_CONDOR_SUBMIT_ATTRS|_CONDOR_ElasticlusterRun"  # these mark the jobs that it submits
STABLE = r"HOME|USER|LOGNAME|SHELL|LANG|LC_\w+|FROM_PROFILE|BASH_ENV|\w*JOB_?NAME|REQUEST|SLURM_UMASK"
for name, value in sorted(os.environ.items()):
    if not re.match(SESSION, name):
        print(f"{name}={value}" if re.fullmatch(STABLE, name) else name)
print(re.sub(r"/tmp/[^:]*", "TMPDIR", os.environ["PATH"]))
