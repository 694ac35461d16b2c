"""Two traits of Amazon S3 that the other test servers lack. Runs on a node; standard library only.

The ETag of an object that is encrypted with KMS is no MD5 sum (S3 API Reference, "Object"), and the default
endpoint does not redirect to a region that needs an opt-in (S3 User Guide, "Virtual hosting of buckets").
"""

import secrets
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

REGIONS = {"encrypted": "us-east-1", "milan": "eu-south-1"}
OBJECTS = {f"/{bucket}/input": (b"GATTACA\n", secrets.token_hex(16)) for bucket in REGIONS}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def answer(self):
        url, body = urlsplit(self.path), self.rfile.read(int(self.headers.get("Content-Length", 0)))
        bucket, _, key = url.path[1:].partition("/")
        if f"/{REGIONS[bucket]}/s3/" not in self.headers["Authorization"]:
            message = (
                f"The {REGIONS[bucket]} location constraint is incompatible for the region specific endpoint"
            )
            error = f"<Code>IllegalLocationConstraintException</Code><Message>{message}.</Message>"
            self.send(400, f"<Error>{error}</Error>".encode())
        elif not key:
            self.send(200, list_objects(bucket, parse_qs(url.query).get("prefix", [""])[0]).encode())
        elif self.command == "PUT":
            OBJECTS[url.path] = body, secrets.token_hex(16)
            self.send(200, b"", OBJECTS[url.path][1])
        elif url.path not in OBJECTS:
            self.send(404, b"")
        elif self.command == "DELETE":
            del OBJECTS[url.path]
            self.send(204, b"")
        else:
            self.send(200, *OBJECTS[url.path])

    do_GET = do_HEAD = do_PUT = do_DELETE = answer  # noqa: N815

    def send(self, status, body, etag=""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT")
        self.send_header("ETag", f'"{etag}"')
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)


def list_objects(bucket, prefix):
    items = (
        f"<Contents><Key>{path.split('/', 2)[2]}</Key><Size>{len(body)}</Size><ETag>{etag}</ETag>"
        "<LastModified>2026-01-01T00:00:00.000Z</LastModified></Contents>"
        for path, (body, etag) in OBJECTS.items()
        if path.startswith(f"/{bucket}/{prefix}")
    )
    return f"<ListBucketResult><IsTruncated>false</IsTruncated>{''.join(items)}</ListBucketResult>"


if __name__ == "__main__":
    ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
