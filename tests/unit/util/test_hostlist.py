import pytest

from elasticluster._util.hostlist import Host, parse_host, parse_hosts


@pytest.mark.parametrize(
    ("text", "hosts"),
    [
        ("Head.example.org", ["head.example.org"]),
        ("a, b\n  c,", ["a", "b", "c"]),
        ("node[08-10, 12]:2222", ["node08:2222", "node09:2222", "node10:2222", "node12:2222"]),
        ("r[1-2]n[9-10]", ["r1n9", "r1n10", "r2n9", "r2n10"]),
        ("10.0.0.[5-6]:22", ["10.0.0.5", "10.0.0.6"]),
        ("fd00::1 [fd00:0::2]:2222", ["fd00::1", "[fd00::2]:2222"]),
        ("[10.0.0.5]:22 [head]:2222", ["10.0.0.5", "head:2222"]),
        (["a", "b:23"], ["a", "b:23"]),
    ],
)
def test_host_list_is_expanded_into_hosts_that_can_be_formatted_and_reparsed(text, hosts):
    assert [str(host) for host in parse_hosts(text)] == hosts
    assert [parse_host(host) for host in hosts] == parse_hosts(text)


def test_port_defaults_to_22():
    assert parse_host("a") == Host("a", 22)


@pytest.mark.parametrize(
    ("text", "named"),
    [
        (" , ", "at least one"),
        ("a, A:22", "host a is listed twice"),
        ("node[1-3] node2", "node2"),
        ("node[3-1]", "node[3-1]"),
        ("node[1-", "node[1-"),
        ("node[1-999999999]", "at most"),
        ("me@a", "image_user"),
        ("a:0", "a:0"),
        ("a:70000", "a:70000"),
        ("-oProxyCommand=x", "-oProxyCommand"),
        ("a;b", "a;b"),
        ("10.0.0.[008-012]", "10.0.0.008"),
        ("10.0.0.1-3", "10.0.0.1-3"),
        ("10.0.0.256:22", "10.0.0.256"),
        ("a 2222", "2222"),
        ("[fd00::g]:22", "fd00::g"),
    ],
)
def test_invalid_entry_is_reported(text, named):
    with pytest.raises(ValueError, match=r".") as caught:
        parse_hosts(text)
    assert named in str(caught.value)
