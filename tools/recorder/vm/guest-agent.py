#!/usr/bin/python3
"""Runs the commands that the recorder sends over a serial port. Requests and answers are lines of JSON."""

import json
import os
import pty
import signal
import subprocess
import sys
import tempfile
import threading
import time
import tty
from contextlib import ExitStack, suppress

END_OF_INPUT = b"\x04"

# In memory, so that a step writes nothing of its own to the disk.
tempfile.tempdir = "/run"
answering = threading.Lock()


def open_input(request, files):
    if request["isTerminal"]:
        master, slave = (files.enter_context(open(end, "r+b", buffering=0)) for end in pty.openpty())
        # A terminal's end of input counts for one reader only, and an agent may start several.
        master.write(END_OF_INPUT * 3)
        return slave
    file = files.enter_context(tempfile.TemporaryFile())
    file.write(request["stdin"].encode())
    file.seek(0)
    return file


def wait(process, limit):
    with suppress(subprocess.TimeoutExpired):
        return {"rc": process.wait(limit)}
    for each in (signal.SIGINT, signal.SIGTERM, signal.SIGKILL):
        with suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(process.pid, each)
            return {"rc": process.wait(5), "timeout": True}
    return {"rc": -signal.SIGKILL, "timeout": True}


def run(request):
    with ExitStack() as files:
        # Files rather than pipes, so that a daemon that keeps them open doesn't hold the answer back.
        streams = {name: files.enter_context(tempfile.TemporaryFile()) for name in ("stdout", "stderr")}
        start = time.monotonic()
        process = subprocess.Popen(
            ["bash", "-c", request["command"]],
            stdin=open_input(request, files),
            cwd="/root",
            env=request["environment"],
            start_new_session=True,
            **streams,
        )

        answer = {**wait(process, request["limit"]), "secs": round(time.monotonic() - start, 2)}
        for name, file in streams.items():
            file.seek(0)
            answer[name] = file.read().decode("utf-8", "replace")
        return answer


def serve(request, answers):
    answer = run(request)
    # Commands that run at the same time may end in any order.
    if "id" in request:
        answer["id"] = request["id"]
    with answering:
        print(json.dumps(answer), file=answers)


port = os.open(sys.argv[1], os.O_RDWR | os.O_NOCTTY)
if os.isatty(port):
    tty.setraw(port)

with open(port, encoding="utf-8", closefd=False) as requests, open(port, "w", buffering=1) as answers:
    print("ready", file=answers)
    for line in requests:
        threading.Thread(target=serve, args=(json.loads(line), answers)).start()
