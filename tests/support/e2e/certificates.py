"""The local host's CA bundle, for nodes that download software."""

import ssl

# Nodes trust the same authorities as the host, which may be behind a TLS proxy.
HOST_CERTIFICATES = ssl.get_default_verify_paths().cafile or ""
