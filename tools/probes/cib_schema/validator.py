"""Puts questions to libxml2, which validates for Pacemaker too. Only libxml2 reads the schema."""

import itertools
from xml.sax.saxutils import quoteattr

from lxml import etree

from .examples import FRESH, Node


class Validator:
    def __init__(self, schema):
        self._schema = etree.RelaxNG(file=schema)
        self.questions = 0

    def errors(self, document):
        self.questions += 1
        return [] if self._schema.validate(document) else [error.message for error in self._schema.error_log]


def to_xml(node, numbers):
    attributes = "".join(
        f' {name}="n{next(numbers)}"' if value == FRESH else f" {name}={quoteattr(value)}"
        for name, value in node.attributes
    )
    return f"<{node.tag}{attributes}>{''.join(to_xml(child, numbers) for child in node.children)}</{node.tag}>"


def is_dangling(message):
    return message.startswith("IDREF attribute")


class Place:
    """A gap in a valid document, in which elements are tried."""

    def __init__(self, validator, before="", after="", depth=0):
        self._validator, self._before, self._after, self._depth = validator, before, after, depth
        self._accepted = {}

    def _xml(self, node):
        return self._before + to_xml(node, itertools.count(1000 * self._depth)) + self._after

    def ask(self, node):
        """The document with the element in this place, and the validator's errors."""
        document = etree.fromstring(self._xml(node))
        return document, self._validator.errors(document)

    def accepted_order(self, node):
        """The element with its children in an order that is accepted, or None. References may dangle."""
        if node not in self._accepted:
            children = node.children
            orders = dict.fromkeys(
                itertools.permutations(children) if len(children) <= 3 else [children, children[::-1]]
            )
            tries = (node._replace(children=order) for order in orders)
            self._accepted[node] = next((each for each in tries if all(map(is_dangling, self.ask(each)[1]))), None)
        return self._accepted[node]

    def instead_of(self, tag, node):
        """The place of an accepted element's child."""
        children = tuple(Node("GAP") if child.tag == tag else child for child in self.accepted_order(node).children)
        before, after = self._xml(node._replace(children=children)).split("<GAP></GAP>")
        return Place(self._validator, before, after, self._depth + 1)
