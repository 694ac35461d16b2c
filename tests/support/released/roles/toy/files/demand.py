"""Report the demand that a test has saved, and log the requests to close and open nodes."""

import json
import sys
from pathlib import Path

from elasticluster.playbooks.nodelib import report

SPOOL = Path("/var/spool/toy")

saved = SPOOL / "demand.json"
demand = json.loads(saved.read_text()) if saved.exists() else {"nodes": {}, "jobs": []}
if len(sys.argv) == 1:
    report(**demand)
else:
    verb, *names = sys.argv[1:]
    with (SPOOL / "requests").open("a") as log:
        print(verb, *names, file=log)
    closed = [name for name in names if not demand["nodes"][name]["busy"]]
    for name in closed:
        demand["nodes"][name]["state"] = {"close": "closed", "open": "up"}[verb]
    saved.write_text(json.dumps(demand))
    report(**({"closed": closed} if verb == "close" else {}))
