def count(start=0, step=1):
    while True:
        yield start
        start += step
def cycle(items):
    kept = list(items)
    while kept:
        for item in kept:
            yield item
def repeat(item, times=None):
    at = 0
    while times is None or at < times:
        yield item
        at += 1
class chain:
    def __init__(self, *sources):
        self._sources = sources
    @staticmethod
    def from_iterable(sources):
        return chain(*sources)
    def __iter__(self):
        for source in self._sources:
            for item in source:
                yield item
def islice(items, *bounds):
    limits = slice(*bounds) if len(bounds) > 1 else None
    start, stop, step = (0, bounds[0], 1) if limits is None else (bounds[0] or 0, bounds[1], bounds[2] if len(bounds) > 2 else 1)
    for at, item in enumerate(items):
        if stop is not None and at >= stop:
            return
        if at >= start and (at - start) % step == 0:
            yield item
def takewhile(test, items):
    for item in items:
        if not test(item):
            return
        yield item
def dropwhile(test, items):
    drops = True
    for item in items:
        drops = drops and test(item)
        if not drops:
            yield item
def accumulate(items, function=lambda a, b: a + b):
    total = None
    for at, item in enumerate(items):
        total = item if at == 0 else function(total, item)
        yield total
def product(*sources, repeat=1):
    rows = [()]
    for source in [list(each) for each in sources] * repeat:
        rows = [row + (item,) for row in rows for item in source]
    return iter(rows)
def permutations(items, size=None):
    items = list(items)
    size = len(items) if size is None else size
    if size == 0:
        yield ()
        return
    for at in range(len(items)):
        for rest in permutations(items[:at] + items[at + 1:], size - 1):
            yield (items[at],) + rest
def combinations(items, size):
    items = list(items)
    if size == 0:
        yield ()
        return
    for at in range(len(items)):
        for rest in combinations(items[at + 1:], size - 1):
            yield (items[at],) + rest
def zip_longest(*sources, fillvalue=None):
    lists = [list(source) for source in sources]
    for at in range(max(map(len, lists), default=0)):
        yield tuple(each[at] if at < len(each) else fillvalue for each in lists)
def groupby(items, key=None):
    group, name = [], None
    for item in items:
        own = item if key is None else key(item)
        if group and own != name:
            yield name, iter(group)
            group = []
        name = own
        group.append(item)
    if group:
        yield name, iter(group)
