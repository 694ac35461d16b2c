#!/bin/bash
# expect: own_path.sh found
. "$(dirname "$0")/lib/settings.sh"
echo "$(basename "$0") $SETTING"
realpath "$0"
