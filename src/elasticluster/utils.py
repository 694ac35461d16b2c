"""Raise an explanatory error when a program imports the removed version 1.3 utilities."""

raise ModuleNotFoundError(
    "The undocumented module `elasticluster.utils` was removed in ElastiCluster 2. "
    "Copy the functions you need from the release that your program was written for."
)
