"""Splits the accepted combinations of an element's parts into rules that are independent of each other."""

import itertools


def project(rows, columns):
    return {tuple(row[column] for column in columns) for row in rows}


def independent_groups(rows, columns):
    """The smallest groups of columns such that any choice in one group goes with any choice in the others."""
    columns = list(columns)
    while columns:
        groups = (group for size in range(1, len(columns) + 1) for group in itertools.combinations(columns, size))
        for group in groups:
            others = [column for column in columns if column not in group]
            if len(project(rows, group)) * len(project(rows, others)) == len(project(rows, columns)):
                yield group
                columns = others
                break
