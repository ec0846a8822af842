"""Plays NAME.scn on the real cluster and writes NAME.recorded.json beside it. README.md has the method."""
import json
import os
import sys
import time

import lab
import rack
import record

OBSERVE = open(os.path.join(os.path.dirname(os.path.abspath(__file__)), "observe.sh")).read()

nodes = []
boots = {}
checkpoints = {}
printed = []


def nft(command):
    lab.sh(["ip", "netns", "exec", lab.NS, "nft", command], check=True)


def d_nodes(names):
    """!nodes node1,node2: boots fresh nodes"""
    nodes[:] = names.split(",")
    d_repair("")
    d_lag(0)
    record.d_up(names)


def d_begin(_):
    """!begin: reboots count from here"""
    boots.update({node: lab.leader(node) for node in nodes})


def d_say(line):
    """!say node1 COMMAND: its status and output belong to the next checkpoint"""
    node, command = line.split(None, 1)
    result = record.step(node, command)
    printed.append({"command": command, "status": result["rc"], "stdout": result["stdout"], "stderr": result["stderr"]})


def state_of(node):
    if not lab.leader(node):
        return "off"
    words = lab.run(node, OBSERVE)["stdout"].split()
    return " ".join(["rebooted" if lab.leader(node) != boots[node] else "up", *words])


def d_observe(name):
    """!observe NAME: a checkpoint"""
    checkpoints[name] = {"nodes": {node: state_of(node) for node in nodes}}
    if printed:
        checkpoints[name]["printed"] = printed[:]
        printed.clear()
    print("  ", json.dumps(checkpoints[name]), flush=True)
    d_begin("")


def d_mains(line):
    """!mains node1 off|on: pulls or plugs in all its power cords"""
    node, state = line.split()
    with rack.lock:
        (rack.unpowered.add if state == "off" else rack.unpowered.discard)(node)
        (lab.power_off if state == "off" else lab.start_nspawn)(node)


def d_silence(plug):
    """!silence bmc1: that BMC stops answering"""
    rack.silent.add(plug)


def d_unsilence(plug):
    """!unsilence bmc1: that BMC answers again"""
    rack.silent.discard(plug)


def d_lag(seconds):
    """!lag 0.3: the power hardware takes this long to carry out a command that it has accepted"""
    rack.lag_seconds = float(seconds)


def d_drop(match):
    """!drop MATCH: the gateway and the power controller ignore these packets"""
    nft(f"add rule ip site input {match} drop")


def d_repair(_):
    """!repair: ends every fault but a node's being off"""
    lab.heal()
    nft("add table ip site; add chain ip site input { type filter hook input priority 0; }; flush table ip site")
    for faults in (rack.unpowered, rack.outlets_off, rack.silent):
        faults.clear()


def tear_down():
    rack.unpowered.update(lab.NODES)
    for node in lab.NODES:
        lab.power_off(node)
        lab.sh(f"umount {lab.LAB}/nodes/{node}/root")
    lab.sh(f"ip netns del {lab.NS}")


def main(paths):
    vars(record).update({name: value for name, value in globals().items() if name.startswith("d_")})
    lab.lab_up()
    try:
        lab.sh(f"ip -n {lab.NS} addr add 192.168.90.1/24 dev br1", check=True)
        rack.serve()
        for path in paths:
            checkpoints.clear()
            record.main(path)
            digest = {"recorded": time.strftime("%Y-%m-%d"), "checkpoints": checkpoints}
            with open(path.removesuffix(".scn") + ".recorded.json", "w") as file:
                file.write(json.dumps(digest, indent=2) + "\n")
    finally:
        tear_down()


if __name__ == "__main__":
    main(sys.argv[1:])
