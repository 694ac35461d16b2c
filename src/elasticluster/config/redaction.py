"""Remove secrets from a cluster record, detecting them by key name and by content."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from elasticluster._keys.key import Key
from elasticluster._keys.masking import collect_secrets, is_secret, redact_value
from elasticluster.model import ClusterRecord, Json, NodeSpec


def redact_record(
    record: ClusterRecord, secrets: Collection[str], cloud_keys: Mapping[str, Key]
) -> tuple[ClusterRecord, tuple[str, ...]]:
    specs = (spec.extra for spec in record.specs)
    tables = (record.cloud.args, record.setup.args, record.extra, {"secrets": record.secrets}, *specs)
    names = [name for name, key in cloud_keys.items() if key.secret]
    secrets = {*secrets, *collect_secrets(*tables, {"notify_url": record.notify_url}, names=names)}
    removed = {f"secrets.{name}" for name in record.secrets}
    if record.notify_url:
        removed.add("notify_url")
    if record.backup and record.backup.key:
        removed.add("backup_key_file")
    removed |= {f"{kind}.bucket_key_file" for kind, storage in record.node_storage.items() if storage.key}

    def redact(path: str, table: Mapping[str, Json], keys: Mapping[str, Key] = {}) -> dict[str, Json]:
        kept: dict[str, Json] = {}
        for name, value in table.items():
            if isinstance(value, Mapping):
                kept[name] = redact(f"{path}.{name}", value)
            elif value and (is_secret(name, keys.get(name)) or _contains_secret(value, secrets)):
                removed.add(f"{path}.{name}")
            else:
                kept[name] = value
        return kept

    def redact_spec(spec: NodeSpec) -> NodeSpec:
        script = redact(spec.kind, {"image_userdata": spec.image_userdata}).get("image_userdata", "")
        return replace(spec, image_userdata=script, extra=redact(spec.kind, spec.extra))

    proxy = redact("login", {"proxy_command": record.login.proxy_command})
    return replace(
        record,
        cloud=replace(record.cloud, args=redact("cloud", record.cloud.args, cloud_keys)),
        setup=replace(record.setup, args=redact("setup", record.setup.args)),
        login=replace(record.login, proxy_command=proxy.get("proxy_command", "")),
        nodes=tuple(replace(node, spec=redact_spec(node.spec)) for node in record.nodes),
        elastic={kind: replace(item, spec=redact_spec(item.spec)) for kind, item in record.elastic.items()},
        secrets={},
        notify_url=None if record.notify_url else record.notify_url,
        node_storage={kind: replace(storage, key=None) for kind, storage in record.node_storage.items()},
        backup=record.backup and replace(record.backup, key=None),
        extra=redact("cluster", record.extra),
        waiting_edit=None,  # these two have copies of the settings, with secrets of their own
        fallback=None,
    ), tuple(sorted(removed))


def _contains_secret(value: Json, secrets: Collection[str]) -> bool:
    if isinstance(value, Mapping):
        return any(
            item and (is_secret(key) or _contains_secret(item, secrets)) for key, item in value.items()
        )
    if isinstance(value, (list, tuple)):
        return any(_contains_secret(item, secrets) for item in value)
    return isinstance(value, str) and redact_value("", value, secrets) != value
