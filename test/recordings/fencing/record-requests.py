"""Plays each case of requests.json on a running cluster of three nodes, and writes what happened into its `seen`."""
import json
import re
import shlex
from pathlib import Path

import lab

HERE = Path(__file__).parent
NODES = ["n1", "n2", "n3"]
REQUESTS = {"reboot": "--reboot", "off": "--fence", "on": "--unfence"}


def run(node, command, stdin=""):
    return lab.run(f"node{node[1]}", command, stdin)["stdout"]


def setup(case, node, target):
    """Yields each stonith_admin call that prepares the node, with the call that undoes it."""
    for device in case["devices"]:
        if node not in device["on"]:
            continue
        name = device["id"]
        parameters = {"id": name, "pcmk_host_list": target, **device.get("parameters", {})}
        options = " ".join(f"-o {key}={shlex.quote(value)}" for key, value in parameters.items())
        yield f"-R {name} -a {device.get('type', 'fence_test')} {options}", f"-D {name}"
        if device.get("monitoredOn") == node:
            yield f"-Q {name}", None
    for index, devices in enumerate(case.get("levels", []), 1):
        options = " ".join(f"-v {name}" for name in devices.split(","))
        yield f"-r {target} -i {index} {options}", f"-d {target} -i {index}"


def play(case):
    # A target outside the cluster lets a fencing succeed without costing a node.
    target = "node3.example.com" if "target" in case else "n9"
    for node in NODES:
        calls = "".join(f"stonith_admin {do}; " for do, _ in setup(case, node, target))
        run(node, calls + ": > /run/fence-calls")

    journal = "journalctl --sync; journalctl -t pacemaker-fenced -o cat --cursor-file=/run/cursor"
    run("n1", journal)
    request = REQUESTS[case.get("action", "reboot")]
    run("n1", f"stonith_admin {request} {target} -t {case.get('timeout', 20)} --delay {case.get('delay', 0)}")
    logged = re.sub(r"node(\d)\.example\.com", r"n\1", run("n1", journal))
    logged = re.sub(r"stonith_admin\.\d+", "admin", logged)

    calls = []
    for node in NODES:
        cleanup = "".join(f"stonith_admin {undo} > /dev/null; " for _, undo in setup(case, node, target) if undo)
        calls += run(node, cleanup + "cat /run/fence-calls").splitlines()
    return {
        "calls": [call.split(" ", 1)[1] for call in sorted(calls)],
        "journal": [line.strip() for line in logged.splitlines()],
    }


for node in NODES:
    install = "cd /usr/sbin; tee fence_test > fence_disk; chmod +x fence_test fence_disk"
    run(node, install, (HERE / "fence_test").read_text())

cases = json.loads((HERE / "requests.json").read_text())
for case in cases:
    if "seen" not in case:
        case["seen"] = play(case)
        (HERE / "requests.json").write_text(json.dumps(cases, indent=2) + "\n")
