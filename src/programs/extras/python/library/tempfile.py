import os, random
def _name(prefix='tmp', suffix='', dir='/tmp'):
    letters = 'abcdefghijklmnopqrstuvwxyz0123456789_'
    return os.path.join(dir or '/tmp', (prefix or 'tmp') + ''.join(random.choice(letters) for _ in range(8)) + (suffix or ''))
def gettempdir():
    return '/tmp'
def mkdtemp(**named):
    path = _name(**named)
    os.mkdir(path)
    return path
class NamedTemporaryFile:
    def __init__(self, mode='w+b', delete=True, suffix='', **rest):
        self.name, self._delete = _name(suffix=suffix), delete
        self._file = open(self.name, mode)
        self.write, self.read, self.flush, self.seek = self._file.write, self._file.read, self._file.flush, self._file.seek
    def close(self):
        self._file.close()
        if self._delete and os.path.exists(self.name):
            os.remove(self.name)
    def __enter__(self):
        return self
    def __exit__(self, *why):
        self.close()
