import _types
defaultdict = _types.defaultdict
Counter = _types.Counter
OrderedDict = _types.OrderedDict
namedtuple = _types.namedtuple
class deque:
    def __init__(self, items=(), maxlen=None):
        self.maxlen = maxlen
        self._items = []
        self.extend(items)
    def append(self, item):
        self._items.append(item)
        if self.maxlen is not None and len(self._items) > self.maxlen:
            del self._items[0]
    def appendleft(self, item):
        self._items.insert(0, item)
    def extend(self, items):
        for item in items:
            self.append(item)
    def pop(self):
        return self._items.pop()
    def popleft(self):
        if not self._items:
            raise IndexError('pop from an empty deque')
        return self._items.pop(0)
    def clear(self):
        self._items.clear()
    def rotate(self, n=1):
        for _ in range(n % max(1, len(self._items))):
            self.appendleft(self.pop())
    def __len__(self):
        return len(self._items)
    def __iter__(self):
        return iter(self._items)
    def __getitem__(self, at):
        return self._items[at]
    def __repr__(self):
        return 'deque(' + repr(self._items) + ('' if self.maxlen is None else ', maxlen=%d' % self.maxlen) + ')'
