#!/usr/bin/python3
"""site_server.py SITE LOG: serve a site on a free port of 127.0.0.1, and print that port. For pages.bats.

Each line of the file SITE is "PATH STATUS TYPE BODY", and the last one for a path counts. The body of a
redirect is its target, and {N} stands for N letters. The host and path of each request are appended to LOG.
"""
import http.server
import re
import sys


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        with open(sys.argv[2], "a") as log:
            log.write(f"{self.headers['Host']}{self.path}\n")
        with open(sys.argv[1]) as site:
            answers = {line.split()[0]: line.rstrip("\n").split(" ", 3)[1:] for line in site if line.strip()}
        status, kind, body = answers.get(self.path, ("404", "text/html", "Not found"))
        self.send_response(int(status))
        self.send_header("Content-Type", kind)
        if status.startswith("3"):
            self.send_header("Location", body)
        self.end_headers()
        self.wfile.write(re.sub(r"\{(\d+)\}", lambda match: "x" * int(match[1]), body).encode())

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
