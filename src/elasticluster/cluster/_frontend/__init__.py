"""Talk to the installer on a managed frontend. This needs only a record, and no lock."""
