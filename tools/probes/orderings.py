"""Asks the real crm_simulate what an ordering constraint does besides ordering, and prints the answers as JSON.

    python3 tools/probes/orderings.py > src/pacemaker/scheduler/plan/ordering-effects.probed.json && npm run format

Each experiment orders an action of a resource `first` before one of a resource `next`, puts both into a state, and reads
the transition graph. A row of the result names the constraint's kind, its direction and the first action.
"""

import itertools
import json
import subprocess
import tempfile
import xml.etree.ElementTree as ET
from pathlib import Path
from typing import NamedTuple

OPPOSITE = {"start": "stop", "stop": "start", "promote": "demote", "demote": "promote"}
DIRECTIONS = {
    "Mandatory": ["forward", "reverse", "one-way"],
    "Optional": ["forward", "reverse", "one-way"],
    "Serialize": ["one-way"],
}
SIDES = ["first", "next"]


class State(NamedTuple):
    """The state of a resource, which may run only on the node `here`."""

    #: The last operation that succeeded, which gives the present role.
    did: str = None
    target_role: str = None
    node: str = "here"
    #: Its action is ordered after the start of a resource that may run nowhere.
    is_held: bool = False


STOPPED, STARTED, PROMOTED = State(), State("start"), State("promote")
#: For each action, a state in which it is due, one in which it isn't, and one in which it cannot run.
DUE = {
    "start": STOPPED,
    "stop": State("start", "Stopped"),
    "promote": STARTED,
    "demote": State("promote", "Unpromoted"),
}
IDLE = {"start": STARTED, "stop": STARTED, "promote": PROMOTED, "demote": PROMOTED}
IMPOSSIBLE = {action: state._replace(is_held=True) for action, state in DUE.items()}
MOVING = {action: State("start", node="there") for action in OPPOSITE}
SITUATIONS = {
    "first due": (DUE, IDLE),
    "first impossible, next due": (IMPOSSIBLE, DUE),
    "first impossible, next idle": (IMPOSSIBLE, IDLE),
    "first migrating, next due": (MOVING, DUE),
}


class Ordering(NamedTuple):
    kind: str
    direction: str
    first: str
    next: str
    #: The side, if any, whose resource has restart-type=restart.
    restart_type: str


def nestings(action):
    return ["primitive", "group", "clone"] if action in ("start", "stop") else ["promotable"]


class Cib:
    def __init__(self):
        self._resources, self._constraints = [], []
        self._histories = {"here": [], "there": []}
        self._scores = []

    def add_resource(self, name, nesting, action, state, restarts):
        options = {
            "allow-migrate": nesting == "primitive",
            "target-role": state.target_role,
            "restart-type": restarts and "restart",
        }
        options |= {"promotable": nesting == "promotable", "clone-max": 1} if nesting in ("clone", "promotable") else {}
        pairs = "".join(
            f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>' for key, value in options.items() if value
        )
        meta = f'<meta_attributes id="{name}-meta">{pairs}</meta_attributes>'
        agent = 'class="ocf" provider="pacemaker" type="Stateful"'
        if nesting == "primitive":
            top = name
            self._resources.append(f'<primitive id="{name}" {agent}>{meta}</primitive>')
        else:
            top, tag = f"{name}-top", "group" if nesting == "group" else "clone"
            self._resources.append(f'<{tag} id="{top}">{meta}<primitive id="{name}" {agent}/></{tag}>')

        self._constraints.append(f'<rsc_location id="{name}-on" rsc="{top}" node="here" score="100"/>')
        if state.is_held:
            self._constraints.append(
                f'<rsc_order id="{name}-held" first="never" then="{top}" then-action="{action}" symmetrical="false"/>'
            )
        self._scores.append(f'<nvpair id="{name}-score" name="master-{name}" value="10"/>')
        for node, history in self._histories.items():
            operation, rc = (state.did, 0) if state.did and node == state.node else ("monitor", 7)
            key = f"1:1:{rc}:00000000-0000-0000-0000-000000000000"
            history.append(
                f'<lrm_resource id="{name}" {agent}><lrm_rsc_op id="{name}_last_0" operation="{operation}" call-id="1"'
                f' operation_key="{name}_{operation}_0" rc-code="{rc}" op-status="0" interval="0" crm_feature_set="3.16.1"'
                f' transition-key="{key}" transition-magic="0:{rc};{key}" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>'
            )
        return top

    def add_ordering(self, ordering, first, following):
        """The reverse of a constraint orders the opposite actions the other way round."""
        steps = [(first, ordering.first), (following, ordering.next)]
        if ordering.direction == "reverse":
            steps = [(resource, OPPOSITE[action]) for resource, action in reversed(steps)]
        (first, first_action), (then, then_action) = steps
        self._constraints.append(
            f'<rsc_order id="{first}-order" kind="{ordering.kind}" symmetrical="{str(ordering.direction != "one-way").lower()}"'
            f' first="{first}" first-action="{first_action}" then="{then}" then-action="{then_action}"/>'
        )

    def _node_state(self, node):
        scores = "".join(self._scores) if node == "here" else ""
        return f"""<node_state id="{node}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member">
            <transient_attributes id="{node}"><instance_attributes id="{node}-scores">{scores}</instance_attributes></transient_attributes>
            <lrm id="{node}"><lrm_resources>{"".join(self._histories[node])}</lrm_resources></lrm></node_state>"""

    def text(self):
        nodes = "".join(f'<node id="{node}" uname="{node}"/>' for node in self._histories)
        return f"""<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
            <configuration><crm_config><cluster_property_set id="options">
                <nvpair id="opt-in" name="symmetric-cluster" value="false"/>
                <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config><nodes>{nodes}</nodes>
            <resources><primitive id="never" class="lsb" type="never"/>{"".join(self._resources)}</resources>
            <constraints>{"".join(self._constraints)}</constraints></configuration>
            <status>{"".join(map(self._node_state, self._histories))}</status></cib>"""


def transition(cib):
    """For each resource and action in the graph, whether it `runs` or `stalls`, waiting for something that never comes."""
    with tempfile.TemporaryDirectory() as folder:
        given, graph = Path(folder, "cib.xml"), Path(folder, "graph.xml")
        given.write_text(cib.text())
        subprocess.run(["crm_simulate", "--xml-file", given, "--save-graph", graph], check=True, capture_output=True)
        synapses = [
            (each.find("action_set")[0], each.findall("inputs/trigger/*")) for each in ET.parse(graph).getroot()
        ]

    done = set()
    while (
        ready := {action.get("id") for action, inputs in synapses if all(each.get("id") in done for each in inputs)}
        - done
    ):
        done |= ready
    return {
        (action.find("primitive").get("id").split(":")[0], action.get("operation")): (
            "runs" if action.get("id") in done else "stalls"
        )
        for action, _ in synapses
        if action.tag == "rsc_op"
    }


def observe(ordering):
    """What each resource does, by nesting and situation."""
    cib = Cib()
    pairs = itertools.product(nestings(ordering.first), nestings(ordering.next))
    experiments = list(itertools.product(pairs, SITUATIONS))
    for number, (nesting, situation) in enumerate(experiments):
        sides = zip(SIDES, nesting, [ordering.first, ordering.next], SITUATIONS[situation])
        tops = [
            cib.add_resource(f"{side}{number}", nested, action, states[action], ordering.restart_type == side)
            for side, nested, action, states in sides
        ]
        cib.add_ordering(ordering, *tops)

    graph = transition(cib)
    seen = {}
    for number, (nesting, situation) in enumerate(experiments):
        seen.setdefault(nesting, {})[situation] = {
            (side, action): fate
            for (name, action), fate in graph.items()
            for side in SIDES
            if name == f"{side}{number}"
        }
    return seen


def effects_in(seen, ordering, nesting):
    due, held, held_idle, moving = (seen[situation] for situation in SITUATIONS)
    action = ("next", ordering.next)
    shown = {
        "repeats next": action in due,
        "cancels next": action not in held,
        "stalls next": held.get(action) == "stalls",
        "undoes next": held_idle.get(("next", OPPOSITE[ordering.next])) == "runs" and action not in held_idle,
        "prevents migration": nesting[0] == "primitive" and ("first", "start") in moving,
    }
    return {effect for effect, is_shown in shown.items() if is_shown}


def effects_of(kind, direction, first, restart_type):
    """An effect counts if it shows with any next action and any nesting."""
    orderings = [Ordering(kind, direction, first, action, restart_type) for action in OPPOSITE]
    found = [
        effects_in(seen, ordering, nesting) for ordering in orderings for nesting, seen in observe(ordering).items()
    ]
    return sorted(set().union(*found))


def main():
    table = {}
    for kind, directions in DIRECTIONS.items():
        for direction, first in itertools.product(directions, OPPOSITE):
            row = f"{kind} {direction} {first}"
            table[row] = effects_of(kind, direction, first, None)
            for side in SIDES:
                if (effects := effects_of(kind, direction, first, side)) != table[row]:
                    table[f"{row}, restart-type on {side}"] = effects
    print(json.dumps(table, sort_keys=True))


main()
