import sys, time
DEBUG, INFO, WARNING, ERROR, CRITICAL = 10, 20, 30, 40, 50
_NAMES = {10: 'DEBUG', 20: 'INFO', 30: 'WARNING', 40: 'ERROR', 50: 'CRITICAL'}
_root = {'level': WARNING, 'format': '%(levelname)s:%(name)s:%(message)s', 'file': None, 'date': '%Y-%m-%d %H:%M:%S'}
def basicConfig(level=None, format=None, filename=None, datefmt=None, **rest):
    if level is not None:
        _root['level'] = {name: number for number, name in _NAMES.items()}.get(level, level)
    if format:
        _root['format'] = format
    if datefmt:
        _root['date'] = datefmt
    _root['file'] = filename
class Logger:
    def __init__(self, name):
        self.name, self.level = name, None
    def setLevel(self, level):
        self.level = level
    def log(self, level, message, *args, **rest):
        if level < (self.level or _root['level']):
            return
        text = str(message) % args if args else str(message)
        now = time.time()
        date = time.strftime(_root['date'], time.localtime(now)) + (',%03d' % (now * 1000 % 1000) if _root['date'].endswith('%S') else '')
        line = _root['format'] % {'levelname': _NAMES[level], 'name': self.name, 'message': text, 'asctime': date, 'process': 0, 'module': 'main'}
        if _root['file']:
            with open(_root['file'], 'a') as file:
                file.write(line + '\n')
        else:
            sys.stderr.write(line + '\n')
    def debug(self, *args, **named):
        self.log(DEBUG, *args, **named)
    def info(self, *args, **named):
        self.log(INFO, *args, **named)
    def warning(self, *args, **named):
        self.log(WARNING, *args, **named)
    def error(self, *args, **named):
        self.log(ERROR, *args, **named)
    def critical(self, *args, **named):
        self.log(CRITICAL, *args, **named)
    exception = error
_main = Logger('root')
def getLogger(name=None):
    return Logger(name) if name else _main
debug, info, warning, error, critical, exception, log = _main.debug, _main.info, _main.warning, _main.error, _main.critical, _main.exception, _main.log
