import pytest

from elasticluster.engine._accounting.spans import Sightings, Span


@pytest.mark.parametrize(
    "data",
    [
        b"{",
        b"[]",
        b'{"i": 1}',
        b'{"i": [[1]]}',
        b'{"i": [[1, 2, NaN]]}',
        b'{"i": [["a", 2, 3]]}',
        b'{"i": [[1, 2, 3, 4]]}',
    ],
)
def test_invalid_sightings_are_ignored(data):
    assert Sightings(data).last("i") == Span(0, 0)


def test_merging_keeps_the_later_sighting_and_the_known_stop():
    ours = Sightings(b'{"a": [[0, 1000, 9000]], "b": [[0, 5000, 5000]]}')
    ours.merge(Sightings(b'{"a": [[0, 4000, 0]], "b": [[0, 4000, 0]]}'))
    assert (ours.last("a"), ours.last("b")) == (Span(0, 4000, 9000), Span(0, 5000, 5000))


def test_many_brief_starts_of_our_own_do_not_displace_the_last_power_off():
    sightings, first = Sightings(None), Span(0, 100, 100)
    for span in (first, *(Span(time, time, time, is_ours=True) for time in range(200, 300))):
        sightings.add("i", span)
    assert Sightings(sightings.encode()).list_after("i", 0)[0] == first
