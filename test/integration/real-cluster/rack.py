"""The power hardware of the recorded cluster: what the fence agent fence_lab talks to.

Its plugs are nodeN (a hypervisor's switch), bmcN (the BMC of node N), and aN and bN (its outlets on two PDUs).
"""
import ctypes
import os
import re
import socket
import threading
import time

import lab

BOOT_SECONDS = 8
# How long ipmitool waits for a BMC that doesn't answer.
IPMI_PATIENCE_SECONDS = 20
CLONE_NEWNET = 0x40000000

unpowered = set()
outlets_off = set()
silent = set()
lag_seconds = 0
lock = threading.RLock()


def has_mains(node):
    return node not in unpowered and not {"a" + node[-1], "b" + node[-1]} <= outlets_off


def boot_soon(node):
    def boot():
        with lock:
            if has_mains(node):
                lab.start_nspawn(node)

    threading.Timer(BOOT_SECONDS, boot).start()


def switch(kind, node, on):
    if kind in ("a", "b"):
        was_fed = has_mains(node)
        (outlets_off.discard if on else outlets_off.add)(kind + node[-1])
        if has_mains(node) == was_fed:
            return
    if on:
        boot_soon(node)
    else:
        lab.power_off(node)


def answer(action, plug):
    if action == "list":
        return "node1,\nnode2,\nnode3,"
    kind, number = re.fullmatch(r"(node|bmc|a|b)(\d)", plug).groups()
    node = "node" + number
    if kind == "bmc" and (plug in silent or not has_mains(node)):
        time.sleep(IPMI_PATIENCE_SECONDS)
        return "ERR Failed: Unable to obtain correct plug status or plug is not available"
    if action == "status":
        return "on" if (plug not in outlets_off if kind in ("a", "b") else lab.leader(node)) else "off"
    time.sleep(lag_seconds)
    with lock:
        for on in {"off": [False], "on": [True], "reboot": [False, True]}[action]:
            switch(kind, node, on)
    return "ok"


def converse(connection):
    with connection:
        action, plug = connection.recv(200).decode().split()[:2]
        print(f"   power: {action} {plug}", flush=True)
        connection.sendall((answer(action, plug) + "\n.\n").encode())


def serve():
    """Listens inside the cluster's network namespace only."""
    libc = ctypes.CDLL("libc.so.6")
    home = os.open("/proc/self/ns/net", os.O_RDONLY)
    assert libc.setns(os.open("/run/netns/" + lab.NS, os.O_RDONLY), CLONE_NEWNET) == 0
    server = socket.create_server(("10.0.0.1", 7400))
    assert libc.setns(home, CLONE_NEWNET) == 0

    def accept():
        while True:
            threading.Thread(target=converse, args=(server.accept()[0],), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
