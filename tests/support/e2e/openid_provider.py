"""An OpenID provider with one registered client. It runs on a node, with the packages in REQUIREMENTS.

usage: openid_provider.py PORT CALLBACK KEY_PAIR
"""

import sys

REQUIREMENTS = "oidc-provider-mock==0.3.4 authlib==1.6.12"  # it fails with Authlib 1.10
CLIENT_ID, CLIENT_SECRET = "physics", "Zq8~secret.of-the_hub"


def serve(port: str, callback: str, key_pair: str) -> None:
    import flask
    import oidc_provider_mock
    from oidc_provider_mock._storage import Client, storage

    app = oidc_provider_mock.app(require_client_registration=True)

    @app.after_request
    def list_both_methods(response):
        """Like Shibboleth, list a method that the client is not registered for."""
        if flask.request.path == "/.well-known/openid-configuration":
            methods = ["client_secret_basic", "client_secret_post"]
            return flask.jsonify({**response.json, "token_endpoint_auth_methods_supported": methods})
        return response

    @app.before_request
    def reject_the_other_method():
        return ({"error": "invalid_client"}, 401) if "client_secret" in flask.request.form else None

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
