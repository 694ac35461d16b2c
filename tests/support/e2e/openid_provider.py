"""An OpenID provider with one registered client. It runs on a node, with the packages in REQUIREMENTS.

usage: openid_provider.py PORT CALLBACK KEY_PAIR
"""

import sys

REQUIREMENTS = "oidc-provider-mock==0.3.4 authlib==1.6.12"  # it fails with Authlib 1.10
CLIENT_ID, CLIENT_SECRET = "physics", "Zq8~secret.of-the_hub"


def serve(port: str, callback: str, key_pair: str) -> None:
    import oidc_provider_mock
    from oidc_provider_mock._storage import Client, storage

    app = oidc_provider_mock.app(require_client_registration=True)
    with app.test_request_context("/"):  # its registration endpoint would choose the ID and the secret
        app.preprocess_request()
        client = Client(
            id=CLIENT_ID,
            secret=CLIENT_SECRET,
            redirect_uris=[callback],
            allowed_scopes=Client.SCOPES_SUPPORTED,
            token_endpoint_auth_method="client_secret_basic",  # noqa: S106 - a method
        )
        storage.store_client(client)
    certificate = (f"{key_pair}.crt", f"{key_pair}.key")
    app.run("0.0.0.0", int(port), debug=False, ssl_context=certificate)  # noqa: S104 - in a container


if __name__ == "__main__":
    serve(*sys.argv[1:])
