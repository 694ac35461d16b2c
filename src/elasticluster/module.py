"""Empty module, kept so that existing imports of :mod:`elasticluster.module` still work."""
