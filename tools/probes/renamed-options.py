"""Asks the real cibadmin what its upgrade from Pacemaker 1.1 does to each option, and prints the answers as JSON.

As root, with a Debian 12 system at ROOT that has Pacemaker:

    python3 tools/probes/renamed-options.py ROOT > src/pacemaker/cib/renamed-options.probed.json && npm run format

The names below are only candidates. Each is tried in every kind of set, with hyphens and with underscores.
"""
import json
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from pathlib import Path

NAMES = """
    action allow-migrate batch-limit clone-max clone-node-max cluster-delay cluster-infrastructure
    cluster-recheck-interval crmd-finalization-timeout crmd-integration-timeout crmd-transition-delay dc-deadtime
    dc-version default-action-timeout default-failure-timeout default-migration-threshold
    default-resource-failure-stickiness default-resource-stickiness election-timeout expected-quorum-votes
    failure-timeout globally-unique is-managed is-managed-default isolation isolation-host isolation-instance
    isolation-wrapper maintenance-mode master-max master-node-max migration-threshold multiple-active no-quorum-policy
    notification-agent notification-recipient pcmk-arg-map pcmk-list-cmd pcmk-metadata-cmd pcmk-monitor-cmd pcmk-off-cmd
    pcmk-on-cmd pcmk-poweroff-action pcmk-poweroff-cmd pcmk-reboot-cmd pcmk-status-cmd remove-after-stop requires
    resource-failure-stickiness resource-stickiness restart-type shutdown-escalation start-failure-is-fatal
    startup-fencing stonith-action stonith-enabled stonith-timeout stop-all-resources stop-orphan-actions
    stop-orphan-resources symmetric-cluster target-role transition-idle-timeout
""".split()
ANY_VALUE = "77"
VALUES = ["-INFINITY", "INFINITY", "-1", "0", "true", "false", "poweroff"]
STACKS = ["classic openais", "classic openais (with plugin)", "cman", "corosync", "heartbeat", "openais"]
SETS = ["cluster_property_set", "instance_attributes", "meta_attributes"]


def candidates(value):
    names = ["cluster-infrastructure"] if value in STACKS else NAMES
    return sorted({spelling for name in names for spelling in (name, name.replace("-", "_"))})


def old_cib(kind, value):
    """Each option has a set of its own, and both have its name in their ids."""
    sets = "".join(
        f'<{kind} id="set.{name}"><nvpair id="pair.{name}" name="{name}" value="{value}"/></{kind}>'
        for name in candidates(value)
    )
    properties, attributes = (sets, "") if kind == "cluster_property_set" else ("", sets)
    return f"""<cib validate-with="pacemaker-2.10" admin_epoch="0" epoch="1" num_updates="0"><configuration>
        <crm_config>{properties}</crm_config><nodes/>
        <resources><primitive id="r" class="stonith" type="t">{attributes}</primitive></resources><constraints/>
        </configuration><status/></cib>"""


def upgrade(root, cib):
    """Gives the messages and the new CIB. It takes two tools, since cibadmin upgrades silently."""
    with tempfile.TemporaryDirectory(dir=root / "tmp") as folder:
        path = Path(folder, "cib.xml")
        path.write_text(cib)
        inside = ["unshare", "-n", "chroot", root, "env", f"CIB_file=/{path.relative_to(root)}"]
        messages = subprocess.run([*inside, "crm_verify", "--live-check"], capture_output=True, text=True).stderr
        subprocess.run([*inside, "cibadmin", "--upgrade", "--force"], check=True)
        return messages, ET.parse(path)


def observe(root, kind, value):
    """What becomes of each option that the tool remarks on, by the option's name."""
    messages, cib = upgrade(root, old_cib(kind, value))
    outcomes = {}
    for line in messages.splitlines():
        if not re.match("[A-Z]+: ", line):
            continue
        # A line that names no option continues the previous one.
        if subject := re.search(r"pair\.([\w-]+)|r \(meta=set\.([\w-]+)\)", line):
            name = subject[1] or subject[2]
            line = line.replace(subject[0], "{pair}" if subject[1] else "{resource} (meta={set})")
        outcomes.setdefault(name, {"says": []})["says"].append(line)

    for section in cib.find("configuration"):
        for pair in section.iter("nvpair"):
            if outcome := outcomes.get(pair.get("id").removeprefix("pair.")):
                outcome["becomes"] = {"name": pair.get("name")}
                if pair.get("value") != value:
                    outcome["becomes"]["value"] = pair.get("value")
                if section.tag.endswith("_defaults"):
                    outcome["section"] = section.tag
    return outcomes


def outcomes_in(root, kind):
    """Outcomes by NAME, and by NAME=VALUE where a value makes a difference."""
    outcomes = observe(root, kind, ANY_VALUE)
    for value in VALUES + STACKS:
        for name, outcome in observe(root, kind, value).items():
            if outcome != outcomes.get(name):
                outcomes[f"{name}={value}"] = outcome
    return outcomes


print(json.dumps({kind: outcomes_in(Path(sys.argv[1]), kind) for kind in SETS}, sort_keys=True))
