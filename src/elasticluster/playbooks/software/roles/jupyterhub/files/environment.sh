#!/bin/sh
# Installs packages in a virtual environment. Arguments: its directory, the Python to use, the proxy or an empty string,
# and any options for `pip install`.
# Standard input: a line with the index URL, which may be empty, then the requirements.
set -eu
prefix=$1 python=$2
[ -z "$3" ] || export http_proxy="$3" https_proxy="$3"
shift 3
read -r index
[ -z "$index" ] || export PIP_INDEX_URL="$index"
case $index in http://*)
  host=${index#http://} && host=${host%%/*}
  export PIP_TRUSTED_HOST="${host##*@}"
  ;;
esac
requirements=$(mktemp)
trap 'rm "$requirements"' EXIT
cat >"$requirements"
# The users' Python has the system's packages too, so pip must take them into account.
[ -x "$prefix/bin/pip" ] || "$python" -m venv --system-site-packages "$prefix"
status=0
output=$("$prefix/bin/pip" install --no-cache-dir --disable-pip-version-check --no-input --progress-bar=off \
  --requirement "$requirements" "$@" 2>&1) || status=$?
printf '%s\n' "$output" | sed 's/?[^ ]*=[^ ]*/?****/g' # pip masks passwords, but not signatures
case $output in *'Retry(total=0'*)
  echo "could not reach the package index; check common_proxy_url, common_ca_certificate and jupyterhub_index_url"
  ;;
esac
exit "$status"
