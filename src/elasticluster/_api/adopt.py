"""Recover the record of a cluster that is about to be started."""

from __future__ import annotations

from elasticluster import orphans
from elasticluster._api.start import build_template_conflict
from elasticluster.conf._creator import Creator
from elasticluster.naming import printable


def adopt_orphan(creator: Creator, template: str, name: str) -> str | None:
    """Look for a cluster without a record on its template's cloud, and adopt it if it is the local owner's.

    Return the name of the cloud if the cluster was adopted.
    """
    if name in creator.create_repository().names():
        return None
    cloud = creator.configuration.template(template).cloud.section
    survey = orphans.survey(creator, [cloud])
    for error in survey.silent.values():
        raise error
    found = orphans.ours(survey, name)
    if found is None:
        return None
    if found.orphan.tags.template != template:
        raise build_template_conflict(name, template, printable(found.orphan.tags.template), "--adopt")
    orphans.adopt(creator, found)
    return cloud
