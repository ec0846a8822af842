import _system
def seed(value=None):
    global _state
    _state = None if value is None else hash(value) & 0xffffffff
_state = None
def _word():
    global _state
    if _state is None:
        return _system.word()
    _state = (_state * 1664525 + 1013904223) & 0xffffffff
    return _state
def random():
    return (_word() * 2097152 + (_word() >> 11)) / 9007199254740992
def randrange(start, stop=None, step=1):
    if stop is None:
        start, stop = 0, start
    width = (stop - start + step - 1) // step
    if width <= 0:
        raise ValueError('empty range for randrange()')
    return start + step * int(random() * width)
def randint(a, b):
    return randrange(a, b + 1)
def uniform(a, b):
    return a + (b - a) * random()
def choice(items):
    if not len(items):
        raise IndexError('Cannot choose from an empty sequence')
    return items[randrange(len(items))]
def choices(items, k=1):
    return [choice(items) for _ in range(k)]
def shuffle(items):
    for at in range(len(items) - 1, 0, -1):
        other = randrange(at + 1)
        items[at], items[other] = items[other], items[at]
def sample(items, k):
    rest = list(items)
    if k > len(rest):
        raise ValueError('Sample larger than population or is negative')
    shuffle(rest)
    return rest[:k]
