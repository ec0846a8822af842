"""Finds what one element may hold in one place.

A form is a dict of an element's parts: `@NAME` for an attribute, with its value, and a tag for a child, with an example.
"""

import itertools

from .combinations import independent_groups, project
from .examples import FRESH, Node
from .validator import is_dangling
from .values import type_of

REFERENCE = "@id-ref"
#: An element that takes this many children of one tag is assumed to take any number.
MANY = 4
#: An attribute that was seen with no more values than this may be an enumeration.
FEW_VALUES = 20


def is_attribute(part):
    return part.startswith("@")


def form_of(node):
    return {**{f"@{name}": value for name, value in node.attributes}, **{child.tag: child for child in node.children}}


def changed(form, changes):
    """A value of None removes the part."""
    return {part: value for part, value in {**form, **changes}.items() if value is not None}


class ElementProbe:
    """`findings` is what other places have shown of this tag. They spare the search through all of the manual's words.

    A `variant` limits the probe to elements with `@id-ref`, or to those with `@NAME=VALUE`.
    """

    def __init__(self, tag, place, examples, findings, variant=None):
        self._tag, self._place, self._examples, self._findings = tag, place, examples, findings
        self._by_reference = variant == REFERENCE
        self._fixed, _, value = (variant or "").partition("=")

        forms = [*map(form_of, examples.elements.get(tag, [Node(tag)])), {REFERENCE: FRESH}]
        forms = [changed(form, {self._fixed: value}) for form in forms] if value else forms
        forms = [form for form in forms if (REFERENCE in form) == self._by_reference and self._accepts(form)]
        self._minimal = list({frozenset(form): form for form in map(self._minimised, forms)}.values())
        self._forms = self._minimal + list({frozenset(form): form for form in forms}.values())
        #: For each part, the smallest accepted form that has it.
        self._hosts = {}
        for form in sorted(self._forms, key=len):
            for part in form:
                self._hosts.setdefault(part, form)

    def is_accepted(self):
        return bool(self._forms)

    def describe(self):
        """The element's table, and the place of each child."""
        self._find_more_forms()
        self._find_more_parts()
        parts = sorted(self._hosts)
        types = {part: self._type_of(part) for part in parts if is_attribute(part)}
        places = {tag: self._place_of(tag) for tag in parts if not is_attribute(tag)}
        required, combinations = self._rules(parts, types)
        table = {
            "attributes": {part[1:]: each for part, each in types.items()},
            "required": [*filter(is_attribute, required), *self._in_order_missed(set(required) & set(places))],
            "single": [tag for tag in places if not self._repeats(tag)],
            "combinations": combinations,
        }
        return table, places

    def _node(self, form):
        parts = sorted(form)
        attributes = tuple((part[1:], form[part]) for part in parts if is_attribute(part))
        return Node(self._tag, attributes, tuple(form[part] for part in parts if not is_attribute(part)))

    def _accepts(self, form, changes=None):
        return self._place.accepted_order(self._node(changed(form, changes or {}))) is not None

    def _minimised(self, form, keep=None):
        for part in sorted(form, reverse=True):
            if part not in (keep, self._fixed) and self._accepts(form, {part: None}):
                form = changed(form, {part: None})
        return form

    def _place_of(self, tag):
        return self._place.instead_of(tag, self._node(self._minimised(self._hosts[tag], tag)))

    def _find_more_forms(self):
        """Another value of an attribute may need one part less, as a class other than `ocf` has no provider."""
        for form in list(self._minimal):
            for part, other in itertools.permutations(form, 2):
                seen = self._examples.values.get(part[1:], set()) if is_attribute(part) else set()
                for value in sorted(seen) if len(seen) <= FEW_VALUES else []:
                    smaller = changed(form, {part: value, other: None})
                    if (
                        not any(smaller.keys() == each.keys() for each in self._minimal)
                        and self._fixed not in (part, other)
                        and self._accepts(smaller)
                    ):
                        self._minimal.append(smaller)
                        self._forms.append(smaller)

    def _find_more_parts(self):
        """Adds each candidate to each minimal form."""
        key = ("parts", self._by_reference)
        others = self._findings[key] if key in self._findings else self._all_candidates()
        own = [pair for node in self._examples.elements.get(self._tag, []) for pair in form_of(node).items()]
        for (part, value), form in itertools.product(dict.fromkeys([*own, *others]), self._minimal):
            if part not in self._hosts and part != REFERENCE and self._accepts(form, {part: value}):
                self._hosts[part] = changed(form, {part: value})
                self._forms.append(self._hosts[part])
        self._findings.setdefault(key, [(part, form[part]) for part, form in self._hosts.items()])

    def _all_candidates(self):
        examples = self._examples
        for name in sorted({*examples.values, *filter(str.islower, examples.words)}):
            seen = sorted(examples.values.get(name, []))
            # "1" is a text, a number, a score and a boolean.
            yield from ((f"@{name}", value) for value in ["1", *seen[:1], *seen[-1:]])
        for tag, nodes in sorted(examples.elements.items()):
            yield from ((tag, node) for node in nodes[:4])
        yield from ((word, Node(word)) for word in examples.words if "_" in word and word.islower())

    def _type_of(self, part):
        host = self._minimised(self._hosts[part], part)
        if self._accepts(host, {part: "probed"}):
            document, errors = self._place.ask(self._place.accepted_order(self._node(changed(host, {part: "probed"}))))
            if any(is_dangling(message) and '"probed"' in message for message in errors):
                return "idref"
            if document.xpath("id('probed')"):
                return "id"

        if part == self._fixed:
            return "text"

        hosts = [host, *(form for form in self._minimal if part in form)]
        seen = self._examples.values.get(part[1:], set()) - {FRESH}

        def words(is_text):
            if is_text:
                # Only options are searched for exceptions: their names, and the values of a name that is one.
                is_searched = self._tag == "nvpair" and (part == "@name" or self._fixed == "@name")
                return self._examples.option_words if is_searched else []
            return self._findings.get(part) or sorted({*seen, *self._examples.words})

        try:
            found = type_of(lambda value: any(self._accepts(form, {part: value}) for form in hosts), words)
        except ValueError as error:
            raise ValueError(f"{self._tag} {part}: {error}") from None
        if "only" in found:
            self._findings.setdefault(part, sorted({*seen, *found["only"]}))
        return found

    def _in_order_missed(self, tags):
        """The required children, in the order in which the validator asks for them. It names only one at a time."""
        missing, named = set(tags), []
        while len(missing) > 1:
            _, errors = self._place.ask(self._node(changed(self._minimal[0], dict.fromkeys(missing))))
            [tag] = (tag for tag in missing if f"Expecting an element {tag}, got nothing" in errors)
            named.append(tag)
            missing.remove(tag)
        return [*named, *missing]

    def _repeats(self, tag):
        node = self._place.accepted_order(self._node(self._minimised(self._hosts[tag], tag)))
        answers = set()
        for count in range(2, MANY + 1):
            children = tuple(each for child in node.children for each in [child] * (count if child.tag == tag else 1))
            answers.add(self._place.accepted_order(node._replace(children=children)) is not None)
        if len(answers) > 1:
            raise ValueError(f"{self._tag} takes a limited number of {tag}")
        return answers.pop()

    def _rules(self, parts, types):
        """The parts that are required, and the accepted combinations of those that depend on each other."""
        choices, tied, required = {}, [], []
        for part in parts:
            values = types[part]["only"] if "only" in types.get(part, "") else [self._hosts[part][part]]
            answers = {value: tuple(self._accepts(form, {part: value}) for form in self._forms) for value in values}
            without = {self._accepts(form, {part: None}) for form in self._forms}
            # The value only counts if it makes a difference.
            choices[part] = values if len(set(answers.values())) > 1 else values[:1]
            if len(without) > 1 or not all(map(all, answers.values())):
                tied.append(part)
            elif without == {False}:
                required.append(part)

        base = {part: choices[part][0] for part in required}
        rows = itertools.product(*([None, *choices[part]] for part in tied))
        rows = [row for row in rows if self._accepts(base, dict(zip(tied, row)))]

        def spell(part, value):
            return f"{part}={value}" if len(choices[part]) > 1 else part

        combinations = [
            {
                "of": [spell(tied[column], "*") for column in group],
                "accepted": sorted(
                    " ".join(spell(tied[column], value) for column, value in zip(group, row) if value is not None)
                    for row in project(rows, group)
                ),
            }
            for group in independent_groups(rows, range(len(tied)))
        ]
        return required, combinations
