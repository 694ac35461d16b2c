"""Share botocore's service descriptions between sessions, each of which would read several megabytes."""

import functools

from botocore.loaders import JSONFileLoader, Loader


@functools.cache
def cache_service_descriptions() -> None:
    read = functools.cache(JSONFileLoader().load_file)
    JSONFileLoader.load_file = lambda _self, path: read(path)
    list_services = functools.cache(Loader().list_available_services)
    Loader.list_available_services = lambda _self, type_name: list_services(type_name)
