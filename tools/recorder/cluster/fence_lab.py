#!/usr/bin/python3
"""The fence agent of the recorded cluster. It sends one line, "ACTION PLUG", to the recorder's power controller."""

import socket
import sys
import time

METADATA = """<?xml version="1.0" ?>
<resource-agent name="fence_lab" shortdesc="Fence agent for the lab power controller">
<longdesc>fence_lab powers lab nodes off and on through the lab power controller.</longdesc>
<vendor-url>http://www.example.com</vendor-url>
<parameters>
	<parameter name="action" unique="0" required="1">
		<getopt mixed="-o, --action=[action]" />
		<content type="string" default="reboot"  />
		<shortdesc lang="en">Fencing action</shortdesc>
	</parameter>
	<parameter name="ip" unique="0" required="1">
		<getopt mixed="-a, --ip=[ip]" />
		<content type="string"  />
		<shortdesc lang="en">IP address or hostname of the power controller</shortdesc>
	</parameter>
	<parameter name="ipport" unique="0" required="0">
		<getopt mixed="-u, --ipport=[port]" />
		<content type="integer" default="7400"  />
		<shortdesc lang="en">TCP port of the power controller</shortdesc>
	</parameter>
	<parameter name="plug" unique="0" required="1" obsoletes="port">
		<getopt mixed="-n, --plug=[id]" />
		<content type="string"  />
		<shortdesc lang="en">Name of the node to power off or on</shortdesc>
	</parameter>
	<parameter name="delay" unique="0" required="0">
		<getopt mixed="--delay=[seconds]" />
		<content type="second" default="0"  />
		<shortdesc lang="en">Wait X seconds before fencing is started</shortdesc>
	</parameter>
</parameters>
<actions>
	<action name="on" automatic="0"/>
	<action name="off" />
	<action name="reboot" />
	<action name="status" />
	<action name="list" />
	<action name="list-status" />
	<action name="monitor" />
	<action name="metadata" />
	<action name="manpage" />
	<action name="validate-all" />
</actions>
</resource-agent>"""

ALIASES = {"-o": "action", "-a": "ip", "-u": "ipport", "-n": "plug", "port": "plug", "option": "action"}
SUCCESS = {"off": "Powered OFF", "on": "Powered ON", "reboot": "Rebooted"}


def given_options():
    """The fencer passes options on standard input, and a person passes them as arguments."""
    words = iter(sys.argv[1:] or [line.strip() for line in sys.stdin if "=" in line and not line.startswith("#")])
    for word in words:
        name, value = word.split("=", 1) if "=" in word else (word, next(words, ""))
        yield ALIASES.get(name, name.lstrip("-")), value


def fail(message):
    sys.exit(time.strftime("%Y-%m-%d %H:%M:%S,000") + " ERROR: " + message)


def ask(options, request):
    try:
        with socket.create_connection((options["ip"], int(options["ipport"])), timeout=10) as connection:
            connection.sendall(f"{request}\n".encode())
            connection.settimeout(60)
            answer = connection.makefile().read().removesuffix("\n.\n")
    except OSError as error:
        fail(f"Unable to connect/login to fencing device: {error}")
    if answer.startswith("ERR"):
        fail(answer)
    return answer


def main():
    options = {"action": "reboot", "ipport": "7400", "delay": "0", **dict(given_options())}
    action = options["action"]
    if action in ("metadata", "manpage"):
        print(METADATA)
        return 0

    if not options.get("ip"):
        fail("Failed: You have to enter fence address")
    if action == "validate-all":
        return 0
    if action in ("list", "list-status", "monitor"):
        plugs = ask(options, "list x")
        if action != "monitor":
            print(plugs)
        return 0

    if not options.get("plug"):
        fail("Failed: You have to enter plug number or machine identification")
    time.sleep(float(options["delay"]))
    answer = ask(options, f"{action} {options['plug'].split('.')[0]}")
    if action == "status":
        print("Status: " + answer.upper())
        return 0 if answer == "on" else 2
    print("Success: " + SUCCESS[action])
    return 0


sys.exit(main())
