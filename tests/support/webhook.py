"""A webhook receiver on loopback, whose answers a test chooses."""

import contextlib
import json
import queue
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

TOKEN = "T0K3N-of-the-webhook"  # noqa: S105
HANG = 0


@contextlib.contextmanager
def serve(handler, address="127.0.0.1"):
    """Run an HTTP server with this handler class, and yield its URL."""
    handler.log_message = lambda *_: None
    with ThreadingHTTPServer((address, 0), handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield f"http://{address}:{server.server_port}"
        finally:
            server.shutdown()


class Webhook:
    """`statuses` are the next answers, after which all are 200. `requests` has ``(path, headers, body)``."""

    def __init__(self):
        self.url, self.statuses, self.requests = "", [], queue.Queue()

    def receive(self):
        return self.requests.get(timeout=60)[2]


@contextlib.contextmanager
def webhook(address="127.0.0.1"):
    receiver, finished = Webhook(), threading.Event()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            status = receiver.statuses.pop(0) if receiver.statuses else 200
            receiver.requests.put((self.path, self.headers, body))
            if status == HANG:
                finished.wait()
                return
            self.send_response(status)
            self.send_header("Location", "/elsewhere")
            self.end_headers()

    with serve(Handler, address) as url:
        receiver.url = f"{url}/hooks/{TOKEN}"
        try:
            yield receiver
        finally:
            finished.set()
