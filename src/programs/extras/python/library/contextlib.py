class _Manager:
    def __init__(self, steps):
        self._steps = steps
    def __enter__(self):
        return next(self._steps)
    def __exit__(self, type, value, trace):
        if type is None:
            next(self._steps, None)
        return False
def contextmanager(function):
    return lambda *args, **named: _Manager(function(*args, **named))
class suppress:
    def __init__(self, *types):
        self._types = types
    def __enter__(self):
        return self
    def __exit__(self, type, value, trace):
        return type is not None and issubclass(type, self._types)
