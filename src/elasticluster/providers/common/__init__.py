"""Building blocks shared by the bundled cloud providers."""
