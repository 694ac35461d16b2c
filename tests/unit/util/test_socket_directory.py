"""The directory for OpenSSH's control sockets."""

from elasticluster._util.socket_directory import SocketDirectory


def test_directory_is_deleted_even_if_the_search_path_lacks_standard_programs(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path))
    directory = SocketDirectory()
    assert directory.sockets.is_dir()
    directory.close()
    assert not directory.path.exists()
