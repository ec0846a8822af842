"""Asks the real validator what a CIB may hold, and prints the answers as JSON. README.md has the command."""

import json
import sys
from collections import defaultdict

from .element import REFERENCE, ElementProbe
from .examples import Examples
from .validator import Place, Validator
from .values import PATTERNS

#: The manual says that what these may hold depends on what they belong to. Any other tag is probed once for each parent.
DEPENDENT = {
    "cluster_property_set",
    "expression",
    "instance_attributes",
    "meta_attributes",
    "nvpair",
    "rule",
    "utilization",
}


def path_of(parent, tag):
    if tag not in DEPENDENT:
        return (parent[-1], tag)
    if parent[-2:] == (tag, tag):
        return parent
    return (*(parent if parent[-1] in DEPENDENT else parent[-1:]), tag)


def possible_variants(table):
    """An element may have other rules as a reference, and a word that is refused may be accepted with further attributes."""
    refused = {name: values["except"] for name, values in table["attributes"].items() if "except" in values}
    return [REFERENCE, *(f"@{name}={word}" for name, words in refused.items() for word in words)]


def explore(validator, examples):
    """The table of every element that can be reached from the root, by its path."""
    tables, findings = {}, defaultdict(dict)

    def visit(own, place, variant=None):
        path = (*own, variant) if variant else own
        if path in tables:
            return path
        probe = ElementProbe(own[-1], place, examples, findings[own[-1]], variant)
        if not probe.is_accepted():
            return None

        table, places = probe.describe()
        tables[path] = table
        # The status section takes anything, so its children would never end.
        table["children"] = {tag: visit(path_of(own, tag), inner) for tag, inner in places.items() if tag != "status"}
        variants = {each: visit(own, place, each) for each in ([] if variant else possible_variants(table))}
        table["variants"] = {each: found for each, found in variants.items() if found}
        return path

    visit(("cib",), Place(validator))
    # The simulator serves every version of the schema from these tables, and checks this attribute itself.
    tables["cib",]["attributes"]["validate-with"] = "text"
    return tables


def merge_equal(tables):
    """Names each table after the shortest path that has an equal one, and keeps only that."""
    names = {path: path[-1] for path in tables}
    while True:
        first, renamed, merged = {}, {}, {}
        for path in sorted(tables, key=lambda path: (len(path), path)):
            links = {
                kind: {key: names[other] for key, other in tables[path][kind].items()}
                for kind in ("children", "variants")
            }
            table = {**tables[path], **links}
            renamed[path] = first.setdefault(json.dumps([names[path], table], sort_keys=True), "/".join(path))
            merged[renamed[path]] = {key: value for key, value in table.items() if value}
        if renamed == names:
            return merged
        names = renamed


def main(schema, manual, *folders):
    validator = Validator(schema)
    elements = merge_equal(explore(validator, Examples(manual, folders)))
    print(json.dumps({"elements": elements, "patterns": PATTERNS}, sort_keys=True))
    print(f"{validator.questions} documents validated", file=sys.stderr)


main(*sys.argv[1:])
