"""Changes valid CIBs at random, and prints each with the real validator's messages, as one line of JSON."""

import copy
import json
import random
import sys

from lxml import etree

from .examples import Examples, parse, read_cibs
from .validator import Validator, to_xml
from .values import SAMPLES

LARGEST = 60


class Mutator:
    def __init__(self, examples, seed):
        self._random = random.Random(seed)
        self._examples = examples
        self._numbers = iter(range(10**9))

    def mutated(self, cib):
        """A copy with one change, and the name of that change."""
        cib = copy.deepcopy(cib)
        elements = list(cib.find("configuration").iter())
        # Every tag is as likely as any other, or most changes would be to an nvpair.
        tag = self._random.choice(sorted({element.tag for element in elements}))
        element = self._random.choice([element for element in elements if element.tag == tag])
        changes = [self.add_attribute, self.add_attribute, self.add_child, self.add_child]
        changes += [self.change_value, self.change_value, self.remove_attribute] if element.keys() else []
        changes += [self.remove_child, self.repeat_child] if len(element) else []
        change = self._random.choice(changes)
        return cib, f"{tag}: {change.__name__} {change(element)}"

    def _value(self, name):
        seen = sorted(value for value in self._examples.values.get(name, []) if value.isprintable())
        return self._random.choice(
            self._random.choice([seen or SAMPLES, seen or SAMPLES, SAMPLES, self._examples.option_words])
        )

    def _relative(self, element):
        return self._random.choice(self._examples.elements[element.tag])

    def add_attribute(self, element):
        usual = [name for name, _ in self._relative(element).attributes]
        name = self._random.choice(usual if usual and self._random.random() < 0.6 else sorted(self._examples.values))
        element.set(name, self._value(name))
        return f"{name}={element.get(name)}"

    def change_value(self, element):
        name = self._random.choice(element.keys())
        element.set(name, self._value(name))
        return f"{name}={element.get(name)}"

    def remove_attribute(self, element):
        name = self._random.choice(element.keys())
        del element.attrib[name]
        return name

    def add_child(self, element):
        usual = [child.tag for child in self._relative(element).children]
        tag = self._random.choice(usual if usual and self._random.random() < 0.6 else sorted(self._examples.elements))
        element.append(etree.fromstring(to_xml(self._random.choice(self._examples.elements[tag]), self._numbers)))
        return tag

    def remove_child(self, element):
        child = self._random.choice(element)
        element.remove(child)
        return child.tag

    def repeat_child(self, element):
        child = self._random.choice(element)
        twin = copy.deepcopy(child)
        for each in twin.iter():
            if "id" in each.attrib and len(each.attrib) + len(each) > 1:
                each.set("id", f"n{next(self._numbers)}")
        child.addnext(twin)
        return child.tag


def originals(folders, version, validator):
    """Small valid CIBs, one for each set of tags."""
    found = {}
    for cib in map(parse, read_cibs(folders)):
        if cib is not None and cib.find("configuration") is not None and len(list(cib.iter())) <= LARGEST:
            cib.set("validate-with", version)
            tags = frozenset(element.tag for element in cib.iter())
            if tags not in found and not validator.errors(cib):
                found[tags] = etree.fromstring(etree.tostring(cib), etree.XMLParser(remove_blank_text=True))
    return list(found.values())


def main(schema, seed, count, manual, *folders):
    validator = Validator(schema)
    cibs = originals(folders, schema.rsplit("/")[-1].removesuffix(".rng"), validator)
    mutator = Mutator(Examples(manual, folders), int(seed))
    for number in range(int(count)):
        cib, change = mutator.mutated(cibs[number % len(cibs)])
        text = etree.tostring(cib, encoding="unicode")
        print(json.dumps({"change": change, "cib": text, "errors": validator.errors(etree.fromstring(text))}))


main(*sys.argv[1:])
