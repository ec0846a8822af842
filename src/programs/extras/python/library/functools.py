def reduce(function, items, *start):
    rest = iter(items)
    if start:
        value = start[0]
    else:
        value = next(rest)
    for item in rest:
        value = function(value, item)
    return value
def partial(function, *args, **named):
    def call(*more, **others):
        return function(*args, *more, **{**named, **others})
    return call
def wraps(inner):
    def mark(outer):
        outer.__name__ = inner.__name__
        outer.__doc__ = inner.__doc__
        return outer
    return mark
def lru_cache(maxsize=128, typed=False):
    def keep(function):
        known = {}
        def call(*args, **named):
            key = (args, tuple(sorted(named.items())))
            if key not in known:
                known[key] = function(*args, **named)
            return known[key]
        return wraps(function)(call)
    return keep(maxsize) if callable(maxsize) else keep
cache = lru_cache(None)
def cmp_to_key(compare):
    class Key:
        def __init__(self, value):
            self.value = value
        def __lt__(self, other):
            return compare(self.value, other.value) < 0
    return Key
