def itemgetter(*keys):
    return (lambda value: value[keys[0]]) if len(keys) == 1 else lambda value: tuple(value[key] for key in keys)
def attrgetter(name):
    return lambda value: getattr(value, name)
add, sub, mul = lambda a, b: a + b, lambda a, b: a - b, lambda a, b: a * b
