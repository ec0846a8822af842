"""Finds the values that an attribute takes."""

import re

#: Hypotheses, which mean the same in Python and JavaScript. An attribute must agree with one on all SAMPLES.
PATTERNS = {
    "boolean": r"\s*(0|1|false|true)\s*",
    "digitsAndHyphens": r"[0-9-]+",
    "integer": r"\s*[+-]?\d+\s*",
    "names": r"[\w.-]+(,[\w.-]+)*",
    "natural": r"\s*(\+?\d+|-0+)\s*",
    "positive": r"\s*\+?0*[1-9]\d*\s*",
    "score": r"\s*[+-]?(\d+|INFINITY)\s*",
}
SAMPLES = [
    *["", " ", "a", "A", "_a", "a.b", "a-b", "a b", "a,b", "a,b,c", "a,", ",a", "a, b", "a:b", "a/b", "a!", "é", "1a"],
    *[
        "0",
        "-0",
        "1",
        "+1",
        "-1",
        " 1 ",
        "01",
        "9",
        "10",
        "70000",
        "1-2",
        "-",
        "1.5",
        "1e3",
        "0x1",
        "10s",
        "99999999999",
    ],
    *["true", " true ", "false", "True", "yes", "INFINITY", "+INFINITY", "-INFINITY", " INFINITY ", "infinity", "INF"],
]


def type_of(accepts, words):
    """`text`, the name of a pattern, the `only` words that are accepted, or the words that are an `except`ion."""
    accepted = [sample for sample in SAMPLES if accepts(sample)]
    if accepted == SAMPLES:
        refused = [word for word in words(True) if not accepts(word)]
        return {"except": refused} if refused else "text"

    for name, pattern in PATTERNS.items():
        if accepted == [sample for sample in SAMPLES if re.fullmatch(pattern, sample, re.ASCII)]:
            return name
    if "a" in accepted or "70000" in accepted:
        raise ValueError(f"no pattern accepts exactly {accepted}")

    only = {word for word in [*words(False), *map(str.strip, accepted)] if accepts(word)}
    spellings = {spelling for word in only for spelling in (word.lower(), word.capitalize())}
    return {"only": sorted(only | set(filter(accepts, spellings)))}
