import os, glob as _glob, shutil
class Path:
    def __init__(self, *parts):
        self._path = os.path.join(*[str(part) for part in parts]) if parts else '.'
        if len(self._path) > 1:
            self._path = self._path.rstrip('/')
    def __str__(self):
        return self._path
    def __repr__(self):
        return 'PosixPath(%r)' % self._path
    def __truediv__(self, other):
        return Path(self._path, other)
    def __eq__(self, other):
        return isinstance(other, Path) and self._path == other._path
    def __lt__(self, other):
        return self._path < other._path
    @property
    def name(self):
        return os.path.basename(self._path)
    @property
    def stem(self):
        return os.path.splitext(self.name)[0]
    @property
    def suffix(self):
        return os.path.splitext(self.name)[1]
    @property
    def parent(self):
        return Path(os.path.dirname(self._path) or '.')
    @staticmethod
    def cwd():
        return Path(os.getcwd())
    @staticmethod
    def home():
        return Path(os.path.expanduser('~'))
    def exists(self):
        return os.path.exists(self._path)
    def is_file(self):
        return os.path.isfile(self._path)
    def is_dir(self):
        return os.path.isdir(self._path)
    def resolve(self):
        return Path(os.path.realpath(self._path))
    def open(self, mode='r', **named):
        return open(self._path, mode)
    def read_text(self, encoding=None):
        with open(self._path) as file:
            return file.read()
    def read_bytes(self):
        with open(self._path, 'rb') as file:
            return file.read()
    def write_text(self, text, encoding=None):
        with open(self._path, 'w') as file:
            return file.write(text)
    def mkdir(self, mode=0o777, parents=False, exist_ok=False):
        if parents:
            os.makedirs(self._path, exist_ok=exist_ok)
        elif not (exist_ok and self.is_dir()):
            os.mkdir(self._path)
    def unlink(self, missing_ok=False):
        if self.exists() or not missing_ok:
            os.remove(self._path)
    def touch(self):
        open(self._path, 'a').close()
    def stat(self):
        return os.stat(self._path)
    def iterdir(self):
        return iter([self / name for name in os.listdir(self._path)])
    def glob(self, pattern):
        return iter([Path(path) for path in _glob.glob(os.path.join(self._path, pattern))])
