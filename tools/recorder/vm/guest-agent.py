#!/usr/bin/python3
"""Runs the commands that guest.ts sends over a virtio-serial port. Requests and answers are lines of JSON."""

import json
import os
import pty
import signal
import subprocess
import tempfile
import time
from contextlib import ExitStack, suppress

END_OF_INPUT = b"\x04"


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


port = os.open("/dev/virtio-ports/recorder", os.O_RDWR)
with open(port, encoding="utf-8", closefd=False) as requests, open(port, "w", buffering=1) as answers:
    print("ready", file=answers)
    for line in requests:
        print(json.dumps(run(json.loads(line))), file=answers)
