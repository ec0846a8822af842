"""Asks iscsiadm which options each mode rejects."""
import json
import string
import subprocess

MODES = ["discovery", "discoverydb", "fw", "host", "iface", "node", "session"]
VALUES = {"A": "ipv4", "C": "stats", "L": "all", "U": "all", "o": "show", "p": "127.0.0.1", "t": "st"}
# These act before a mode is chosen, or choose it.
GENERAL = "Vhkm"


def errors(*words):
    return subprocess.run(["iscsiadm", *words], capture_output=True, text=True).stderr


rejected = dict.fromkeys(MODES, "")
for letter in sorted(set(string.ascii_letters) - set(GENERAL)):
    value = [VALUES.get(letter, "1")] if "requires an argument" in errors("-" + letter) else []
    for mode in MODES:
        if f"option '-{letter}' is not allowed" in errors("-m", mode, "-" + letter, *value):
            rejected[mode] += letter
print(json.dumps({"source": "open-iscsi 2.1.8, by tools/probes/iscsiadm.py", "rejected": rejected}))
