#!/usr/bin/env python3
"""A registry that behaves like the public ones: with tokens, pages, indexes, and blobs at another address.

It works in the current directory. The file "tags" has lines "TAG YEAR [VERSION-LABEL [ARCHITECTURE [ENV]]]",
and "fault" may name a misbehaviour. It writes its port to "port", and each request to "requests". The other address has
TLS, with the key and the certificate in "tls.crt".
"""
import hashlib
import json
import ssl
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

documents = {}


def store(document):
    digest = "sha256:" + hashlib.sha256(json.dumps(document).encode()).hexdigest()
    documents[digest] = document
    return digest


def make_image(tag, year, label="", architecture="amd64", *env):
    platform = {"os": "linux", "architecture": architecture}
    labels = {"org.opencontainers.image.version": label, "tag": tag}
    layers = {"diff_ids": ["layer-" + year]}
    settings = {"Labels": labels, "Env": env}
    config = store({**platform, "created": year + "-01-01T00:00:00Z", "config": settings, "rootfs": layers})
    return tag, store({"manifests": [{"platform": platform, "digest": store({"config": {"digest": config}})}]})


class Registry(BaseHTTPRequestHandler):
    def handle(self):
        if self.rfile.peek(1)[:1].isalpha():  # not TLS
            super().handle()

    def log_request(self, *_):
        with open("requests", "a") as log:
            print(self.server.server_address[0], self.command, self.path, self.headers["Authorization"], file=log)

    def answer(self):
        fault = Path("fault").read_text().strip()
        tags = dict(make_image(*line.split()) for line in Path("tags").read_text().splitlines())
        name = self.path.split("/")[-1]
        if name.startswith("token"):
            return 200, {}, {"token": "ticket"}
        if name in documents and fault == "empty-" + self.path.split("/")[-2]:
            return 200, {}, {}
        if self.server is other:
            return 200, {}, documents[name]
        if self.headers["Authorization"] != "Bearer ticket":
            realm = url_of(other if fault == "realm" else main)
            if fault == "plain-realm":
                realm = url_of(plain)
            return 401, {"WWW-Authenticate": f'Bearer realm="{realm}/token",service="test"'}, {}
        if "/blobs/" in self.path:
            return 307, {"Location": url_of(plain if fault == "plain-blob" else other) + self.path}, {}
        if name.startswith("list?n="):
            return 200, {"Link": '</v2/app/tags/list?last=1>; rel="next"'}, {"tags": list(tags)[:1]}
        if name.startswith("list?last=") and fault in ("long", "circle") and (page := int(name.split("=")[1])) < 110:
            link = f'</v2/app/tags/list?last={page + (fault == "long")}>; rel="next"'
            return 200, {"Link": link}, {"tags": [f"pr-{page}"]}
        if name.startswith("list?last="):
            headers = {"Content-Length": 999} if fault == "cut" else {}
            return 429 if fault == "limit" else 200, headers, {"tags": list(tags)[1:]}
        digest = tags.get(name, name)
        left = 49 if fault == "quota" else 50
        quota = {"RateLimit-Limit": "100;w=21600", "RateLimit-Remaining": f"{left};w=21600"}
        return 200 if digest in documents else 404, {"Docker-Content-Digest": digest, **quota}, documents.get(digest)

    def do_GET(self):
        status, headers, body = self.answer()
        headers.setdefault("Content-Length", len(json.dumps(body)))
        self.send_response(status)
        for header in headers.items():
            self.send_header(*header)
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(json.dumps(body).encode())

    do_HEAD = do_GET


def url_of(server):
    return ("https" if server is other else "http") + "://%s:%d" % server.server_address


main, other, plain = (HTTPServer((address, 0), Registry) for address in ("127.0.0.1", "127.0.0.2", "127.0.0.1"))
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("tls.crt")
other.socket = tls.wrap_socket(other.socket, server_side=True)
for server in other, plain:
    threading.Thread(target=server.serve_forever).start()
Path("port").write_text(str(main.server_port))
main.serve_forever()
