"""Gives firewalld's file readers one element at a time, and learns from their errors which attributes it takes."""
import importlib
import json
import pathlib
import re
import tempfile

from firewall.core.logger import log

# The names of firewalld.zone(5), .policy(5), .service(5) and .ipset(5), and a few guesses.
ELEMENTS = """accept audit description destination drop egress-zone entry forward forward-port helper icmp-block
icmp-block-inversion icmp-type include ingress-zone interface ipset limit log mark masquerade module nflog option policy port
protocol reject rule service short source source-port tcp-mss-clamp zone""".split()
ATTRIBUTES = """address burst enabled family group immutable invert ipset ipv4 ipv6 level mac name port prefix priority protocol
queue-size service set target to-addr to-port type value version""".split()
ROOT_ATTRIBUTES = {"ipset": 'type="hash:ip"', "policy": 'target="ACCEPT"', "service": "", "zone": ""}


def complaint(kind, element, attributes):
    text = "<%s %s/>" % (element, " ".join(f'{name}="1"' for name in attributes))
    if element != kind:
        text = f"<{kind} {ROOT_ATTRIBUTES[kind]}>{text}</{kind}>"
    read = getattr(importlib.import_module("firewall.core.io." + kind), kind + "_reader")
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "probe.xml").write_text(text)
        try:
            read("probe.xml", folder)
        except Exception as error:
            return str(error)
    return ""


def synopsis(kind, element):
    required = []
    while missing := re.search(r"Missing attribute (\S+)", complaint(kind, element, required)):
        required.append(missing[1])
    others = [name for name in ATTRIBUTES if name not in required]
    optional = [name for name in others if "Unexpected attribute" not in complaint(kind, element, required + [name])]
    return " ".join(required + [f"[{name}]" for name in optional])


log.setInfoLogLevel(log.NOTHING)
files = {
    kind: {name: synopsis(kind, name) for name in ELEMENTS if "Unexpected element" not in complaint(kind, name, [])}
    for kind in ROOT_ATTRIBUTES
}
print(json.dumps({"source": "firewalld 1.3.3, by tools/probes/firewalld.py", "files": files}))
