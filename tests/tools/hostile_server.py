#!/usr/bin/python3
"""hostile_server.py LOG: listen on a free port of 127.0.0.1, and print that port. For probes.bats.

Each request is appended to LOG, and its path chooses the answer. If there is a file
named greeting, the server sends that first, and to a probe inside a container nothing else.
"""
import contextlib
import os
import socket
import sys
import threading
import time

OK = b"HTTP/1.1 200 OK\r\n\r\n"


def repeat(client, data, pause):
    while True:
        client.sendall(data)
        time.sleep(pause)


def answer(client, log):
    with client, contextlib.suppress(OSError):
        with contextlib.suppress(FileNotFoundError), open("greeting", "rb") as file:
            client.sendall(file.read())
        request = client.recv(4096)
        with open(log, "ab") as file:
            file.write(request + b"\n")
        path = b"".join(request.split()[1:2])
        if path == b"/slow":
            repeat(client, b"H", 0.05)
        elif path == b"/huge":
            repeat(client, b"H" * 16384, 0.001)
        elif path == b"/listing":
            client.sendall(OK + b"<title>Index of /</title><script src=/missing.js>")
        elif path == b"/empty":
            client.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
        elif path.startswith(b"/chunks/"):
            client.sendall(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nServer: x\r\n\r\n"
                           + b"1\r\nx\r\n" * int(path.removeprefix(b"/chunks/")) + b"0\r\n\r\n")
        elif path == b"/missing.js":
            client.sendall(b"HTTP/1.1 404 Not Found\r\n\r\n")
        elif path == b"/stream":
            repeat(client, OK, 0.02)
        elif path == b"/loop" or path.startswith(b"/to/"):
            location = path.removeprefix(b"/to/").replace(b"%00", b"\0")
            client.sendall(b"HTTP/1.1 302 Found\r\nLocation: %s\r\n\r\n" % location)
        elif b"X-Forwarded-Proto" in request and os.path.exists("greeting"):
            pass
        elif b"Host: localhost:8920" in request:
            client.sendall(b"HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n")
        elif b"Host: localhost:8440" in request:
            client.sendall(b"HTTP/1.0 400 Bad Request\r\n\r\n")
        elif b"Host: localhost:8445" in request:
            client.sendall(b"HTTP/1.0 405 Method Not Allowed\r\n\r\n")
        elif b"Host: localhost:8501" in request:
            client.sendall(b"HTTP/1.0 501 Unsupported method ('GET')\r\n\r\n")
        elif request == b"PING\r\n":
            client.sendall(b'-ERR","result":"answered"}\n{"name":"forged\r\n')
        else:
            client.sendall(OK)


listener = socket.create_server(("127.0.0.1", 0))
print(listener.getsockname()[1], flush=True)
while True:
    threading.Thread(target=answer, args=(listener.accept()[0], sys.argv[1])).start()
