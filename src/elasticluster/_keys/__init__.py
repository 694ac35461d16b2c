"""What the configuration and the providers share: key definitions, environment fallbacks and masking."""
