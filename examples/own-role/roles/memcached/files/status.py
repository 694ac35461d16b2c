"""Print the service status as JSON. Runs on the first server."""

import json
import subprocess

state = subprocess.run(["systemctl", "is-active", "memcached"], capture_output=True, text=True, check=False)
problems = [] if state.returncode == 0 else [f"the first server is {state.stdout.strip()}"]
print(json.dumps({"problems": problems}))
