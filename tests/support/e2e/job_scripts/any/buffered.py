#!/usr/bin/python3
# expect: ValueError: diverged
import subprocess
import sys

print("buffered until the end")
print("progress", file=sys.stderr)
subprocess.run(["/bin/echo", "from a child"], check=True)
sys.exit("ValueError: diverged")
