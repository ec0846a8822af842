"""Collects the candidates: example elements from CIBs, and words from Pacemaker Explained."""

import gzip
import html
import json
import re
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple

from lxml import etree

#: Stands for a name that nothing else in the document has.
FRESH = "\0"
EXAMPLES_PER_SHAPE = 2
RENAMED = Path("src/pacemaker/cib/renamed-options.probed.json")
#: Pacemaker's change log names this deprecated element, of which there is no example.
LIFETIME = '<lifetime><rule id="r" score="1"><expression id="e" attribute="a" operation="defined"/></rule></lifetime>'


class Node(NamedTuple):
    tag: str
    attributes: tuple = ()
    children: tuple = ()

    def size(self):
        return 1 + len(self.attributes) + sum(child.size() for child in self.children)


def read_cibs(folders):
    """The texts of the CIBs in files named *.xml.gz, and in the blobs.json.gz of recordings."""
    for path in sorted(path for folder in folders for path in Path(folder).rglob("*.gz")):
        if path.name.endswith(".xml.gz"):
            yield gzip.decompress(path.read_bytes()).decode()
        elif path.name == "blobs.json.gz":
            yield from (
                text for text in json.loads(gzip.decompress(path.read_bytes())).values() if "<cib " in text[:200]
            )


def suggested_words(folders):
    """The names and values that recorded error messages of pcs list as allowed."""
    for path in (path for folder in folders for path in Path(folder).rglob("records.jsonl")):
        for listing in re.findall(r"(?:, use|allowed options are:) ('.*?)\\n", path.read_text()):
            yield from re.findall(r"'([A-Za-z][A-Za-z-]*)'", listing)


def parse(text):
    """A CIB without its status, or any other element. None if the text isn't XML."""
    try:
        text = re.sub(r"<status>.*</status>", "<status/>", text, flags=re.S)
        return etree.fromstring(text.encode(), etree.XMLParser(remove_comments=True, remove_pis=True))
    except etree.XMLSyntaxError:
        return None


def plain(markup):
    return html.unescape(re.sub(r"<[^>]*>", "", markup))


class Examples:
    def __init__(self, manual, folders):
        self._shapes = defaultdict(set)
        #: The values that were seen, by the attribute's name.
        self.values = defaultdict(set)

        page = Path(manual).read_text()
        snippets = [plain(block) for block in re.findall(r"<pre>(.*?)</pre>", page, re.S)]
        for text in [*read_cibs(folders), *(f"<example>{snippet}</example>" for snippet in [*snippets, LIFETIME])]:
            if (root := parse(text)) is not None:
                self._add(root)

        #: The smallest examples of each shape, by tag, smallest first.
        self.elements = defaultdict(list)
        for (tag, *_), nodes in self._shapes.items():
            self.elements[tag] += sorted(nodes, key=by_size)[:EXAMPLES_PER_SHAPE]
        for nodes in self.elements.values():
            nodes.sort(key=by_size)

        terms = re.findall(r"<code.*?</code>|<tr[^>]*><td><p>[^ \n]*</p>", page, re.S)
        # The manual sets names as code, or lists them in the first column of a table.
        documented = re.findall(r"[A-Za-z][\w-]*", plain(" ".join(terms)))
        #: What might be a tag, an attribute or one of its values.
        self.words = sorted({*self.elements, *documented, *suggested_words(folders)})
        renamed = [option for options in json.loads(RENAMED.read_text()).values() for option in options]
        words = {*self.words, *(word for option in renamed for word in option.split("="))}
        #: What might be the name or the value of an nvpair.
        self.option_words = sorted(filter(str.islower, words))

    def _add(self, element):
        """Notes an element, with one child of each tag."""
        children = {}
        for child in map(self._add, element):
            children.setdefault(child.tag, child)
        attributes = {name: FRESH if name == "id" else value for name, value in element.items() if "{" not in name}
        for name, value in attributes.items():
            self.values[name].add(value)

        node = Node(element.tag, tuple(sorted(attributes.items())), tuple(children.values()))
        self._shapes[node.tag, frozenset(attributes), frozenset(children)].add(node)
        return node


def by_size(node):
    return node.size(), node
