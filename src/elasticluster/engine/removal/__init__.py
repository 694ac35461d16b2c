"""Whether nodes may be removed, and which data is lost with them."""
