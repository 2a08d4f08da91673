#!/usr/bin/python3
"""receiver.py DIR: takes posts to http://127.0.0.1:PORT/NAME/..., and writes PORT to DIR/port.

Each post adds a line of JSON to DIR/NAME.tries, and a new message that is accepted one to DIR/NAME. If DIR/NAME.answers
exists, its lines ("STATUS [RETRY_AFTER]") answer the next posts. A post before Retry-After has passed is noted in DIR/early.
The name `discord` enforces the documented limits of a Discord webhook.
"""
import http.server
import json
import os
import socketserver
import sys
import time

recent = []
blocked_until = {}
seen = set()


def discord(path, body):
    now = time.monotonic()
    recent[:] = [t for t in recent if now - t < 2]
    if len(recent) >= 5:
        return "429", f"{recent[0] + 2.01 - now:.2f}"
    recent.append(now)
    embeds = body.get("embeds", [])
    texts = [(text, limit) for e in embeds for text, limit in
             ((e.get("title", ""), 256), (e.get("description", ""), 4096), (e.get("footer", {}).get("text", ""), 2048))]
    if (not (embeds or body.get("content")) or len(body.get("content", "")) > 2000 or len(embeds) > 10
            or any(len(text) > limit for text, limit in texts) or sum(len(text) for text, _ in texts) > 6000):
        return ("400",)
    return ("200" if "wait=true" in path else "204",)


def scripted(name):
    try:
        with open(name + ".answers", "r+") as file:
            first, rest = file.readline(), file.read()
            file.seek(0)
            file.write(rest)
            file.truncate()
            return first.split()
    except FileNotFoundError:
        return None


def append(path, line):
    with open(path, "ab", buffering=0) as file:
        file.write(line.encode() + b"\n")


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        name = self.path.split("/")[1]
        raw = self.rfile.read(int(self.headers["Content-Length"])).decode()
        body = json.loads(raw or "{}")
        status, *wait = scripted(name) or (discord(self.path, body) if name == "discord" else ["200"])
        line = json.dumps({"path": self.path, "headers": dict(self.headers), "body": body, "raw": raw}, ensure_ascii=False)
        key = name, self.headers.get("X-Opsdeck-Id") or len(seen)
        if time.monotonic() < blocked_until.get(name, 0):
            append("early", line)
        append(name + ".tries", line)
        if status.startswith("2") and key not in seen:
            seen.add(key)
            append(name, line)
        self.send_response(int(status))
        self.send_header("Location", "/redirected/")
        if wait:
            blocked_until[name] = time.monotonic() + float(wait[0])
            self.send_header("Retry-After", wait[0])
        self.end_headers()
        self.wfile.write(self.path.encode())  # as error pages do, with the token in it

    def log_message(self, *args):
        pass


os.chdir(sys.argv[1])
socketserver.TCPServer.request_queue_size = 64
server = socketserver.TCPServer(("127.0.0.1", 0), Handler)
append("port", str(server.server_address[1]))
server.serve_forever()
