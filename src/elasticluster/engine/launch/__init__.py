"""The steps from a planned node to one that accepts SSH logins."""
