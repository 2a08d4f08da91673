"""Sends mutated requests to the installed gate, under dash and BusyBox ash.

    gate.py HOME [SECONDS [SEED]]

tests/program/gate_fuzz.bats prepares HOME. Whatever runs appends to a canary file, and expected()
says what that file must contain. Without SECONDS, the inputs are few and always the same.
"""
import base64
import hashlib
import itertools
import os
import random
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

HOME = Path(sys.argv[1])
LIB, RUNNER, CANARY = HOME / ".local/lib/opsdeck", HOME / "runner", HOME / "canary"
SHELLS = [shell for shell in ("dash", "busybox ash") if shutil.which(shell.split()[0])] or ["sh"]

A, B, UNLISTED = b"a" * 64, b"b" * 64, b"c" * 64
RUN = b"1 run " + b"0123456789abcdef" * 2 + b"\n"
ATTACK = b"echo attack >>" + bytes(CANARY)
JOB = b"job j here\nstep command run /bin/sh\ndata %s\n" % base64.b64encode(b"/bin/sh -c '%s'\n" % ATTACK)
JOB_HASH = hashlib.sha256(JOB).hexdigest().encode()
EXEC = b"1 exec 60\n" + ATTACK + b"\n"

RUNS = [RUN + A + b"\nend\n", RUN + b"%s some\\ninput\n%s\n%s $(%s)\nend\n" % (B, UNLISTED, A, ATTACK)]
OTHERS = [b"1 hello\n", b"1 sums\n", EXEC, b"1 ask\n" + ATTACK, b"1 start j 0 %s\n%s" % (JOB_HASH, JOB),
          b"1 permit %s 600 here\n" % JOB_HASH, b"1 preview\ncommand run /bin/sh\n",
          b"1 program\n/bin/sh\n", b"1 watch\nknown 0 none\n", b"1 inspect\ncommand\n" + ATTACK]
# Each of these is stopped by only one of the gate's tests.
INVALID = [RUN + A + b"\n", RUNS[0] + b"x", RUNS[0] + b"\n", RUN + A + b"\0\nend\n",
           RUN + A + b"\na\nend\n", RUN + A + b"\n" + b"g" * 64 + b"\nend\n", b"1 run x\n" + A + b"\nend\n"]
# Dash and ash use the bytes from 0x81 to 0x88 internally.
TOKENS = [bytes([c]) for c in b"\0\1\t\n\n\r  '\"\\*?[-%:=0aAg\x81\x82\x83\x84\x88\xff"] + [
    b"end\n", b"../", A, B + b"\n", RUN] + [form % ATTACK for form in (b";%s;", b"$(%s)", b"`%s`", b"\n%s\n")]


def mutate(rng, data):
    for _ in range(rng.choice((1, 1, 2, 4))):
        edges = [match.start() for match in re.finditer(rb"\b|$", data)]
        at = rng.choice(edges) if rng.random() < 0.7 else rng.randint(0, len(data))
        new = rng.choice([b"", data[at:], bytes([rng.randrange(256)])] + rng.sample(TOKENS, 5))
        data = data[:at] + new + data[at + rng.choice((0, 0, 0, 0, 1, 1, 4, len(data))):]
    return data


def expected(role, data, real_runner):
    if role == "read" and data.startswith(b"1 run "):
        valid = re.fullmatch(rb"1 run [0-9a-f]{32}\n((?:[0-9a-f]{64}(?: .*)?\n){0,2048})end\n?", data)
        lines = valid[1].split(b"\n") if valid else []
        return b"".join(line[:1] + b"\n" for line in lines if line[:64] in (A, B))
    if real_runner or b"\n" not in data or data.startswith((b"1 hello\n", b"1 sums\n")):
        return b""
    return (b"look\n" if role == "read" else b"apply\n") + data.replace(b"\0", b"\1")


def send(shell, role, data, real_runner, boundary):
    runner = f'exec {shell} {RUNNER}/opsdeck-host -C {RUNNER} "$@"'
    canary = f'exec >>{CANARY}; echo "$@"; exec cat'
    (LIB / "opsdeck-host").write_text(f"#!/bin/sh\n{runner if real_runner else canary}\n")
    (RUNNER / "boundary").write_text(boundary)
    CANARY.write_text("")
    result = subprocess.run(shell.split() + [LIB / "opsdeck-gate", role], input=data,
                            env={"HOME": HOME}, capture_output=True, timeout=120)
    return CANARY.read_bytes(), result


def check(shell, role, data, real_runner):
    # Only the role stops a script of the read key, and only the boundary one of the apply key.
    ran, result = send(shell, role, data, real_runner, "inspect command\n" if role == "read" else "")
    # The statuses 1 and 77 would pass for a refusal of sudo.
    if (ran != expected(role, data, real_runner) or result.returncode in (1, 77)
            or os.listdir(RUNNER / "var/permits") or os.listdir(RUNNER / "var/jobs")):
        sys.exit(f"input: {data}\nreal runner: {real_runner}\ncanary: {ran}\n{result}")


def main():
    seconds = int(sys.argv[2]) if sys.argv[2:] else 0
    seed = int(sys.argv[3]) if sys.argv[3:] else int(time.time()) if seconds else 0
    print(f"seed {seed}, with {' and '.join(SHELLS)}", flush=True)
    with open(LIB / "list", "a") as entries:
        for letter, function in ("a", "run"), ("b", "run_with_input"):
            command = f"/bin/sh -c 'echo {letter} >>{CANARY}'"
            entries.write(f"entry_{letter * 64}() {{ {function} check 0 / {command}; }}\n")
    (LIB / "boundary").touch()
    (LIB / "opsdeck-host").touch(0o755)

    for shell in SHELLS:
        if not send(shell, "apply", EXEC, True, "inspect command\n")[0]:
            sys.exit("the canary does not notice a script that is allowed")
        for data in RUNS + INVALID:
            check(shell, "read", data, False)

    rng, end = random.Random(seed), time.monotonic() + seconds
    for count in itertools.count(1):
        if rng.random() < 0.5:
            role, data = "read", rng.choice(RUNS)
        else:
            role, data = rng.choice(("read", "apply")), rng.choice(RUNS + OTHERS)
        data, real_runner = mutate(rng, data), rng.random() < 0.6
        for shell in SHELLS:
            check(shell, role, data, real_runner)
        if count >= 100 and time.monotonic() >= end:
            break
    print(f"{count} inputs for each shell")


main()
