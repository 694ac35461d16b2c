"""Generate a template for a cloud account."""

from __future__ import annotations

import contextlib
import re
import shlex
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import chain
from pkgutil import resolve_name

from elasticluster._util.config_files import expand_path
from elasticluster._util.hints import CommandLine
from elasticluster._util.setting_names import spell
from elasticluster.config.assignments import Assignment
from elasticluster.config.classes import HUB, TEACHERS, plan_teacher
from elasticluster.config.configuration import Configuration
from elasticluster.config.default import read_bundled
from elasticluster.config.layout import Layout, check_kind_exists
from elasticluster.config.overrides import Overrides, contains_secret, evaluate_assignments
from elasticluster.config.tables import REFERENCES
from elasticluster.config.variables import GLOBAL, is_variable
from elasticluster.engine.managed.placement import FRONTEND_MEMORY_MB, SERVICE_MEMORY_MB
from elasticluster.exceptions import (
    CloudProviderError,
    ConfigurationError,
    FlavorError,
    ImageError,
    UsageError,
)
from elasticluster.model import ComponentRef, NodeSpec
from elasticluster.playbooks.software.roles.jupyterhub.files.passwords import estimate_memory
from elasticluster.providers import registry
from elasticluster.providers.ansible_provider import SETUP_KEYS, AnsibleSetupProvider
from elasticluster.providers.base import AbstractCloudProvider
from elasticluster.providers.bundled import VENDORS
from elasticluster.providers.common.discovery import Discovery
from elasticluster.providers.common.errors import MissingSettingError
from elasticluster.providers.common.keys import parse_string_list
from elasticluster.providers.common.lookup import suggest_names
from elasticluster.providers.common.releases import infer_os_release, parse_release
from elasticluster.setup.accounts import count_guests
from elasticluster.setup.guests import GUESTS

Sections = dict[str, dict[str, str]]

_KINDS = ("frontend", "compute")
_MIN_MEMORY_MB = 1900  # the usable part of 2 GB
_GUEST_DISK = "5G"
_LOGIN_KEYS = ("image_user", "image_user_sudo", "image_sudo")
_SETUP_KEYS = {key.name for key in SETUP_KEYS}
_SECTION_COMMENTS = {
    "cloud": "Where the nodes run.",
    "login": "How to log in to the nodes.",
    "setup": "The software. KIND_groups selects it, and global_var_NAME sets a role's variable.",
    "cluster": "The cluster and its nodes.",
}
_KEY_COMMENTS = {
    "image_id": "The operating system. Another image may need another image_user.",
    "flavor": "The size of each node.",
    "boot_disk_size": "Each node's disk, in GB.",
    "frontend_nodes": "The number of nodes of each kind.",
    "compute_nodes_max": "The autoscaler adds workers for queued jobs, up to this number.",
    "bake_workers": "Workers boot from an image that `start` builds and `stop` deletes.",
    "pause_when_idle": "auto, never, or the idle time after which the nodes power off, such as 2h.",
    "hosts": "Nodes take these hosts in order.",
    f"frontend_var_{TEACHERS}": "They can start and stop the students' servers.",
}


def find_discovery(vendor: str) -> tuple[str, type[Discovery]]:
    """Return the provider that a name given to `init` refers to, and the discovery class that it declares."""
    ref = ComponentRef(type=VENDORS.get(vendor, vendor))
    registry.cloud_class(ref.type)  # reports a provider that cannot be imported
    registry.check_installed(ref)
    path = registry.get_capabilities(ref).discovery
    if not path:
        raise UsageError(
            f"The cloud provider '{vendor}' does not support `init`.",
            hint=f"Write the template yourself, with `provider={vendor}` in its cloud section.",
        )
    subject = f"The discovery class '{path}' of cloud provider '{vendor}'"
    try:
        discovery = resolve_name(path)
    except Exception as exc:  # a third party's code may raise anything
        raise ConfigurationError(f"{subject} cannot be imported: {type(exc).__name__}: {exc}") from exc
    if not isinstance(discovery, type) or not issubclass(discovery, Discovery):
        raise ConfigurationError(f"{subject} is not a subclass of {Discovery.__module__}.Discovery.")
    return ref.type, discovery


def evaluate_settings(provider: str, system: str, assignments: Sequence[Assignment]) -> dict[str, str]:
    """Return the values that ``--set`` gives a new template. A list starts as in the bundled one."""
    for item in assignments:
        if item.name in ("provider", *REFERENCES):
            raise UsageError(f"`--set` cannot change `{item.name}`.", hint="Use `config set` afterward.")
        if not item.value:
            raise UsageError(f"`{item.name}` needs a value: expected KEY=VALUE.")
    bundled = _read_system(system)
    frontend = bundled.section(f"cluster/{system}/frontend").keys() - {"flavor"}
    given = [
        replace(item, name=f"frontend.{item.name}") if item.name in frontend else item
        for item in bundled.with_overrides(system, {"provider": provider}).translate(system, assignments)
    ]
    settings = evaluate_assignments(bundled.document, system, [Assignment("provider", provider), *given])
    del settings["provider"]
    for name in settings:
        check_kind_exists(name, Layout(bundled.document, system, settings).list_kinds())
    return settings


def advise_on_releases(discovery: type[Discovery], settings: Mapping[str, str]) -> Iterator[str]:
    """Yield a warning for each ``image_id`` that is a release's name, which only `--image` translates."""
    for name, value in settings.items():
        release = parse_release(value) if name.rpartition(".")[2] == "image_id" else None
        if release and value not in (images := discovery.spell_release(release)):
            setting = shlex.quote(f"{name}={images[0]}") if images else f"{name} to an image's name or ID"
            yield (
                f"Only `init --image` translates the name '{value}'. Unless you have an image with exactly "
                f"that name, set {setting}. Another image may also need another image_user."
            )


def _read_system(system: str) -> Configuration:
    bundled = read_bundled()
    if system not in bundled.template_names():
        hint = suggest_names(system, bundled.template_names(), "systems")
        raise UsageError(f"Unknown system '{system}'.", hint=hint)
    return bundled


class TemplateGenerator:
    """Generates a template for a cloud, based on the bundled template named by `system`.

    With `max_workers`, the template is elastic, and has a managed autoscaler if the account allows one.

    Attributes:
        teacher: the account that :meth:`generate` has added for a class's teacher, if any.
    """

    def __init__(self, provider: str, discovery: Discovery, system: str, max_workers: int = 0) -> None:
        self._provider_name, self._discovery = provider, discovery
        self.teacher = ""
        bundled = _read_system(system)
        template = bundled.template(system)
        self._layout = Layout(Overrides(bundled.document, system, {"provider": provider}).apply(), system)
        self._elastic, self._max_workers = bool(max_workers or template.elastic), max_workers
        self._prefers_managed = bool(max_workers or template.autoscaler)
        if discovery.existing_hosts:
            self._elastic = self._prefers_managed = False
        # The template that is named after the setup describes the software, and not how it scales.
        self._description = bundled.section(f"cluster/{template.setup.section}")["description"]
        self._release = parse_release(discovery.settings.get("image_id", ""))
        self._setup_section = {**bundled.section(f"setup/{template.setup.section}")}
        if discovery.has_disk_quotas and f"{GLOBAL}_var_{GUESTS}" in self._setup_section:
            self._setup_section[f"{GLOBAL}_var_common_user_disk"] = _GUEST_DISK
        frontend = bundled.section(f"cluster/{system}/frontend")
        self._frontend_section = {key: value for key, value in frontend.items() if key != "flavor"}
        self._cloud_keys, self._node_keys = (
            {key.name: key for key in keys} for keys in registry.cloud_keys(provider)
        )

    def generate(self, name: str) -> Sections:
        """Return the sections of a self-contained template: ``[cloud/NAME]``, ``[login/NAME]`` and so on."""
        discovery = self._discovery
        self._check_values(discovery.settings)
        self._locate_files(discovery.settings)
        discovery.connect()
        chosen = {"description": self._description}
        chosen |= self._choose_for_hosts() if discovery.existing_hosts else self._choose_for_instances(name)
        if not re.fullmatch(r"\w[\w.@-]*", user := chosen["image_user"], re.ASCII):
            raise UsageError(f"Invalid login user {user!r}.", hint="Pass a Unix user name with `--user`.")
        chosen |= self._choose_teacher(chosen)
        self._check_values(chosen)
        discovery.notes += self._list_likely_mistakes(chosen)
        discovery.frontend |= self._frontend_section
        sections = {
            f"cloud/{name}": {"provider": self._provider_name},
            f"login/{name}": {},
            f"setup/{name}": self._setup_section,
            f"cluster/{name}": {"cloud": name, "login": name, "setup": name},
        }
        sections |= {f"cluster/{name}/frontend": discovery.frontend} if discovery.frontend else {}
        for setting, value in chosen.items():
            kind, _, key = setting.rpartition(".")
            section = f"cluster/{name}/{kind}" if kind else f"{self._get_section_type(key)}/{name}"
            sections.setdefault(section, {})[key] = value
        return sections

    def _choose_teacher(self, chosen: Mapping[str, str]) -> dict[str, str]:
        """Return the settings for a teacher's account, because a hub with guests admits nobody with sudo."""
        variables = self._setup.environment["frontend"]
        is_class = HUB in self._setup.groups["frontend"] and count_guests(variables)
        if not is_class or TEACHERS in variables:
            return {}
        logins = [value for name, value in chosen.items() if name.rpartition(".")[2] == "image_user"]
        self.teacher, settings = plan_teacher(chosen, variables, logins)
        return settings

    def _list_likely_mistakes(self, chosen: Mapping[str, str]) -> Iterator[str]:
        for_kinds = {name: value for name, value in chosen.items() if "." in name}
        yield from advise_on_releases(type(self._discovery), for_kinds)
        for name in chosen:
            kind, _, suffix = name.partition("_")
            is_setup_key = suffix == "groups" and not (name in self._node_keys or "." in name)
            if is_setup_key and f"{kind}_nodes" not in chosen:
                yield f"`{kind}.groups` has no effect, because the template has no `{kind}.nodes`."

    def _choose_for_hosts(self) -> dict[str, str]:
        discovery = self._discovery
        self._frontend_section.pop("open_ports", None)  # there is no cloud firewall
        if not discovery.workers:
            groups = (parse_string_list(self._setup_section[f"{kind}_groups"]) for kind in _KINDS)
            self._setup_section["frontend_groups"] = ",".join(dict.fromkeys(chain(*groups)))
            discovery.notes.append("There is only one host, so the frontend is also a worker.")
        return self._get_counts() | discovery.settings

    def _get_counts(self) -> dict[str, str]:
        workers = self._discovery.workers
        counts = {"frontend_nodes": "1", "compute_nodes": str(workers)}
        if self._elastic:
            counts |= {"compute_nodes": "0", "compute_nodes_max": str(self._max_workers or workers)}
        return counts | {"ssh_to": "frontend"}

    def _choose_for_instances(self, name: str) -> dict[str, str]:
        discovery = self._discovery
        spec = self._choose_spec()
        discovery.settings["image_id"] = spec.image_id
        distribution = self._read_os_release(spec).get("ID", "")
        user = discovery.settings.get("image_user") or discovery.find_user(spec, distribution)
        if not user:
            raise MissingSettingError("image_user")
        chosen = {"image_user": user, "image_id": spec.image_id, "flavor": spec.flavor}
        if discovery.boot_disk_size:
            with contextlib.suppress(ImageError):  # a larger image keeps its own size
                self._provider.check_boot(replace(spec, extra={"boot_disk_size": discovery.boot_disk_size}))
                chosen["boot_disk_size"] = str(discovery.boot_disk_size)
        chosen |= self._get_counts()
        if self._prefers_managed and "autoscaler" not in discovery.settings:
            chosen |= self._choose_autoscaler(name)
        if self._max_workers and "bake_workers" not in discovery.settings:
            chosen |= self._choose_worker_images(replace(spec, extra=self._get_disk(chosen)), name)
        chosen |= discovery.settings
        if self._provider.grants_identities and (self._prefers_managed or "autoscaler" in chosen):
            self._size_frontend(
                spec, max(FRONTEND_MEMORY_MB, self._setup.least_memory("frontend") + SERVICE_MEMORY_MB)
            )
        self._make_room_for_guests(spec, name)
        return chosen

    @cached_property
    def _provider(self) -> AbstractCloudProvider:
        section = {key: value for key, value in self._discovery.settings.items() if key in self._cloud_keys}
        provider: AbstractCloudProvider = registry.cloud_class(self._provider_name)(**section)
        return provider

    @cached_property
    def _setup(self) -> AnsibleSetupProvider:
        """A setup provider for the bundled template, with the user's groups and variables applied.

        The groups and variables determine which images are suitable.
        """
        section = self._setup_section | self._discovery.settings
        groups = {kind: [*parse_string_list(section[f"{kind}_groups"])] for kind in _KINDS}
        variables = {
            kind: {
                key.removeprefix(prefix): value
                for prefix in ("global_var_", f"{kind}_var_")
                for key, value in section.items()
                if key.startswith(prefix)
            }
            for kind in _KINDS
        }
        return AnsibleSetupProvider(groups, environment_vars=variables)

    def _choose_spec(self) -> NodeSpec:
        """Return a node spec with the best compatible image and the smallest suitable flavor."""
        image, flavor = (self._discovery.settings.get(key, "") for key in ("image_id", "flavor"))
        spec = NodeSpec(kind=_KINDS[0], image_id=image, image_user="", flavor=flavor)
        # Report errors in the user's own choices; the search below skips invalid candidates.
        if flavor:
            self._provider.node_vars(flavor)
        images = self._list_images(spec)
        if images == [image]:
            self._check_support(spec)
            if flavor:
                return spec
        flavors = [flavor] if flavor else self._discovery.list_flavors()
        fits = self._discovery.can_boot if flavor else self._fits
        supported, reason = "", ""
        for image_id in images:
            try:
                self._check_support(replace(spec, image_id=image_id))
            except ImageError:
                continue
            except ConfigurationError as error:
                if image and not supported:  # the software does not run on the release that the user named
                    raise
                reason = reason or f"\n{error}"
                continue
            supported = supported or image_id
            candidates = (replace(spec, image_id=image_id, flavor=name) for name in flavors)
            if found := next(filter(fits, candidates), None):
                return found
        if supported and not flavor:
            raise FlavorError(
                f"None of the default flavors can run image '{supported}'."
            ) from MissingSettingError("flavor")
        wanted = (f" of {image}" if image else "") + (f" for flavor '{flavor}'" if flavor else "")
        raise ImageError(
            f"Found no suitable image{wanted}.{reason}",
            hint="Pass another release, or an image's name or ID, with `--image`." if image else "",
        ) from MissingSettingError("image_id")

    def _list_images(self, spec: NodeSpec) -> list[str]:
        """Return the candidate images. A release stands for its images, unless an image has its name."""
        if not spec.image_id:
            return [*self._discovery.list_images()]
        images = self._discovery.list_release_images(self._release) if self._release else ()
        if images and spec.image_id not in images:
            with contextlib.suppress(ImageError):
                self._discovery.check_image(spec)
                return [spec.image_id]
        return [*images] or [spec.image_id]

    def _read_os_release(self, spec: NodeSpec) -> Mapping[str, str]:
        """Return an image's os-release(5) fields, or else those of the release that the user named."""
        return self._provider.os_release(spec) or infer_os_release(str(self._release or ""))

    def _choose_autoscaler(self, name: str) -> dict[str, str]:
        """Return the key for a managed autoscaler, or note what the user must supply to get one."""
        capabilities = registry.get_capabilities(ComponentRef(type=self._provider_name))
        note = "With this template, you must keep `autoscale` running on your computer."
        if not (self._provider.grants_identities or capabilities.local_autoscaler):
            self._discovery.notes.append(f"{note} This cloud provider cannot run it on the cluster.")
            return {}
        key = f"autoscaler_{capabilities.autoscaler_needs}"
        if capabilities.autoscaler_needs and key not in self._discovery.settings:
            value = "yes" if capabilities.autoscaler_needs == "consent" else "NAME"
            self._discovery.notes.append(
                f"{note} To let the cluster scale by itself, add `autoscaler=managed` and `{key}={value}` "
                f"to [cluster/{name}]. {capabilities.autoscaler_help}".strip()
            )
            return {}
        return {"autoscaler": "managed"}

    def _get_disk(self, chosen: Mapping[str, str]) -> dict[str, int]:
        size = self._discovery.settings.get("boot_disk_size") or chosen.get("boot_disk_size", "")
        return {"boot_disk_size": int(size)} if size.isdecimal() else {}

    def _choose_worker_images(self, spec: NodeSpec, name: str) -> dict[str, str]:
        """Return the key for worker images if the cloud can create them, and note what they cost."""
        if not self._provider.captures_instances or "playbook_path" in self._discovery.settings:
            return {}
        try:
            self._provider.check_capture(spec)
        except CloudProviderError:
            return {}
        cost = "The image takes up disk space"
        if registry.get_capabilities(ComponentRef(type=self._provider_name)).billed is not False:
            cost = "You pay for one more instance for a few minutes, and for the image's storage"
        self._discovery.notes.append(
            f"`start` builds an image for the workers, so that they need not install software. {cost} until "
            f"`stop` deletes it. To turn this off, set `bake_workers=no` in [cluster/{name}]."
        )
        return {"bake_workers": "yes"}

    def _size_frontend(self, spec: NodeSpec, required: int) -> bool:
        """Give the frontend a flavor with `required` MB if it has less, and return whether there is one."""
        current = self._discovery.frontend.get("flavor", spec.flavor)
        if self._provider.node_vars(current).get("memory_mb", required) >= required:
            return True
        candidates = (replace(spec, flavor=flavor) for flavor in self._discovery.list_flavors())
        if found := next((item for item in candidates if self._fits(item, required)), None):
            self._discovery.frontend["flavor"] = found.flavor
        return bool(found)

    def _make_room_for_guests(self, spec: NodeSpec, name: str) -> None:
        guests = count_guests(self._setup.environment["frontend"])
        if guests and not self._size_frontend(spec, required := estimate_memory(guests)):
            self._discovery.notes.append(
                f"{guests} guests need at least {required / 1024:.1f} GB of memory to work at once. "
                f"Set a larger `flavor` in [cluster/{name}/frontend]."
            )

    def _locate_files(self, settings: dict[str, str]) -> None:
        """Make paths absolute, because the new template is checked in another directory."""
        for name, value in settings.items():
            settings[name] = self._layout.convert_paths(name, value, lambda path: str(expand_path(path)))

    def convert_paths(self, sections: Sections, convert: Callable[[str], str]) -> Sections:
        """Return generated sections with `convert` applied to each path."""
        return {
            section: {key: self._layout.convert_paths(key, value, convert) for key, value in values.items()}
            for section, values in sections.items()
        }

    def _check_support(self, spec: NodeSpec) -> None:
        self._setup.check_images(dict.fromkeys(_KINDS, self._read_os_release(spec)))

    def _fits(self, spec: NodeSpec, memory_mb: int = 0) -> bool:
        required = max(memory_mb, _MIN_MEMORY_MB, *map(self._setup.least_memory, _KINDS))
        try:
            self._provider.check_boot(spec)
            memory: int = self._provider.node_vars(spec.flavor).get("memory_mb", 0)
        except FlavorError:
            return False
        return memory >= required and self._discovery.can_boot(spec)

    def _get_section_type(self, key: str) -> str:
        if key in self._cloud_keys and key not in self._node_keys:
            return "cloud"
        if key in _LOGIN_KEYS or key.startswith("user_key_"):
            return "login"
        is_for_ansible = key in _SETUP_KEYS or key.startswith("ansible_")
        return "setup" if is_for_ansible or is_variable(key) or key.endswith("_groups") else "cluster"

    def _check_values(self, settings: Mapping[str, str]) -> None:
        for name, value in settings.items():
            bare = name.rpartition(".")[2]
            key = self._cloud_keys.get(bare) or self._node_keys.get(bare)
            if contains_secret(name, value, key):
                raise UsageError(
                    f"`{spell(name)}` contains a secret, and `init` does not write secrets.",
                    hint="Use the cloud's environment variables or credential files, or edit the file later.",
                )
            if not value.isprintable() or "$" in value:
                raise UsageError(
                    f"Invalid value {value!r} for `{spell(name)}`: expected one line without '$'."
                )
            if key and key.type == "url" and not value.lower().startswith(("http://", "https://")):
                raise UsageError(f"Invalid value {value!r} for `{name}`: expected an http(s):// URL.")
            if key and key.type == "list" and key.check and (problem := key.check(value, settings)):
                raise UsageError(f"`{name}`: {problem}.")


def format_template(name: str, sections: Sections) -> str:
    """Return the text of a template's file, with comments."""
    lines = [
        f"# The template {name}, written by `elasticluster init`. Edit this file, or run:",
        f"#     {CommandLine('config', 'set', name, 'KEY=VALUE')}",
    ]
    for section, values in sections.items():
        kind, *names = section.split("/")
        comment = f"Settings for {names[1]} nodes only." if names[1:] else _SECTION_COMMENTS[kind]
        lines += ["", f"# {comment}", f"[{section}]"]
        for key, value in values.items():
            if key in _KEY_COMMENTS and not names[1:]:
                lines.append(f"# {_KEY_COMMENTS[key]}")
            lines.append(f"{key}={value.replace('%', '%%')}")
    return "\n".join([*lines, ""])
