"""Records what pcs does to the quorum options when a command changes the votes of a cluster that may use sbd.

Run it under `unshare -nm`. Stand-ins play systemctl and every node's pcsd, so no cluster is needed.
"""
import json
import re
import ssl
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs

DEVICE = "device {\nmodel: net\nvotes: 1\nnet {\nhost: arbiter\nalgorithm: ffsplit\n}\n}"
QUORUM = {"": "", "two_node": "two_node: 1", "auto_tie_breaker": "auto_tie_breaker: 1", "device": DEVICE}
ABOUT_SBD = re.compile("sbd|watchdog|corosync is running", re.I)
SERVICES = "pacemaker pacemaker_remote corosync pcsd sbd qdevice booth".split()

# Nodes, what breaks ties, sbd, whether corosync runs, and the command.
CASES = [
    (2, "device", "diskless", False, "quorum device remove"),
    (2, "device", "diskless", True, "quorum device remove"),
    (2, "device", "disk", False, "quorum device remove"),
    (2, "device", "off", False, "quorum device remove"),
    (3, "device", "diskless", False, "quorum device remove"),
    (2, "auto_tie_breaker", "diskless", False, "quorum update auto_tie_breaker=0"),
    (2, "auto_tie_breaker", "diskless", False, "quorum update auto_tie_breaker="),
    (2, "auto_tie_breaker", "diskless", False, "quorum update auto_tie_breaker=0 --force"),
    (2, "auto_tie_breaker", "disk", False, "quorum update auto_tie_breaker=0"),
    (2, "two_node", "diskless", False, "quorum update auto_tie_breaker=0"),
    (2, "two_node", "diskless", False, "quorum update wait_for_all=1"),
    (3, "auto_tie_breaker", "diskless", False, "quorum update auto_tie_breaker=0"),
    (3, "", "diskless", False, "cluster node remove node3"),
    (3, "", "diskless", True, "cluster node remove node3"),
    (3, "", "disk", False, "cluster node remove node3"),
    (3, "device", "diskless", False, "cluster node remove node3"),
    (3, "auto_tie_breaker", "diskless", True, "cluster node remove node3"),
    (3, "", "diskless", False, "cluster node add node4"),
    (3, "", "diskless", True, "cluster node add node4"),
    (3, "", "diskless", False, "cluster node add node4 device=/dev/sdb"),
    (3, "", "disk", False, "cluster node add node4"),
    (3, "", "disk", False, "cluster node add node4 device=/dev/sdb watchdog=/dev/watchdog"),
    (3, "", "off", False, "cluster node add node4 watchdog=/dev/watchdog device=/dev/sdb"),
    (2, "auto_tie_breaker", "diskless", True, "cluster node add node3"),
]

cluster = {}


class Pcsd(BaseHTTPRequestHandler):
    def do_POST(self):
        form = {name: values[0] for name, values in parse_qs(self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()).items()}
        action = self.path.split("?")[0].rsplit("/", 1)[1]
        if action == "set_corosync_conf":
            cluster["conf"] = form["corosync_conf"]
        if action == "set_sbd_config":
            cluster["sbd"] = form["config"]
        body = json.dumps(answer(action, form)).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST

    def log_message(self, *_):
        pass


def answer(action, form):
    done = {"code": "written", "message": ""}
    idle = {"installed": True, "enabled": False, "running": False, "version": "1"}
    if action == "status":
        return {"node": {"corosync": cluster["runs"], "services": {"corosync": {"running": cluster["runs"]}}}, "corosync": cluster["runs"]}
    if action == "check_host":
        return {"services": dict.fromkeys(SERVICES, idle), "cluster_configuration_exists": False}
    if action == "check_sbd":
        disks = [{"path": path, "exist": True, "block_device": True} for path in json.loads(form.get("device_list", "[]"))]
        return {"sbd": idle, "watchdog": {"path": form.get("watchdog"), "exist": True, "is_supported": True}, "device_list": disks}
    if action in ("put_file", "remove_file"):
        return {"files": dict.fromkeys(json.loads(form["data_json"]), done if action == "put_file" else {**done, "code": "deleted"})}
    if action == "reload_corosync_conf":
        return {"code": "reloaded" if cluster["runs"] else "not_running", "message": ""}
    return {"success": True, "code": "success", "message": ""}


def isolate():
    """Hides the machine's own configuration, and serves every node on loopback."""
    run = lambda line: subprocess.run(line, shell=True, check=True, capture_output=True)
    for folder in ["/run", "/etc/corosync", "/etc/default", "/var/lib/pcsd"]:
        run(f"mount -t tmpfs none {folder}")
    run("ip link set lo up; mkdir -p /run/systemd/system")
    Path("/run/systemctl").write_text('#!/bin/sh\ncase "$*" in\nlist-unit-files*) echo "sbd.service enabled";;\n*sbd*) test -e /run/sbd-enabled;;\n*) exit 1;;\nesac\n')
    Path("/run/hosts").write_text("".join(f"127.0.0.{n} node{n}\n" for n in range(1, 5)))
    run("chmod +x /run/systemctl; mount --bind /run/systemctl /usr/bin/systemctl; mount --bind /run/hosts /etc/hosts")
    hosts = {f"node{n}": {"dest_list": [{"addr": f"node{n}", "port": 2224}], "token": "t"} for n in range(1, 5)}
    Path("/var/lib/pcsd/known-hosts").write_text(json.dumps({"format_version": 1, "data_version": 1, "known_hosts": hosts}))
    run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=pcsd -keyout /run/key -out /run/cert")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("/run/cert", "/run/key")
    for n in range(1, 5):
        server = ThreadingHTTPServer((f"127.0.0.{n}", 2224), Pcsd)
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()


def observe(nodes, ties, sbd, runs, command):
    members = "".join(f"node {{\nring0_addr: node{n}\nname: node{n}\nnodeid: {n}\n}}\n" for n in range(1, nodes + 1))
    conf = f"totem {{\nversion: 2\ncluster_name: c\ntransport: knet\n}}\nnodelist {{\n{members}}}\nquorum {{\nprovider: corosync_votequorum\n{QUORUM[ties]}\n}}\n"
    cluster.update(conf=conf, runs=runs, sbd=None)
    Path("/etc/corosync/corosync.conf").write_text(conf)
    Path("/etc/default/sbd").write_text('SBD_WATCHDOG_TIMEOUT=7\nSBD_OPTS="-n node1"\n' + ("SBD_DEVICE=/dev/sdb\n" if sbd == "disk" else ""))
    Path("/run/sbd-enabled").unlink(missing_ok=True)
    if sbd != "off":
        Path("/run/sbd-enabled").touch()
    # Without a running Pacemaker, pcs changes the nodes only by force.
    forced = ["--force"] if command.startswith("cluster") else []
    done = subprocess.run(["pcs", *command.split(), *forced], capture_output=True, text=True, env={"PATH": "/usr/sbin:/usr/bin"})
    return {
        "nodes": nodes, "ties": ties, "sbd": sbd, "runs": runs, "command": command,
        "status": done.returncode,
        "said": sorted(line for line in (done.stdout + done.stderr).splitlines() if ABOUT_SBD.search(line)),
        "options": re.findall(r"(?:two_node|auto_tie_breaker): \d", cluster["conf"]),
        "newNodesSbd": cluster["sbd"],
    }


isolate()
print(json.dumps({"source": "pcs 0.11.5, by tools/probes/pcs-votes.py", "cases": [observe(*case) for case in CASES]}))
