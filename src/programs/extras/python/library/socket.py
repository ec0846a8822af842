import _system, subprocess
AF_INET, AF_INET6, SOCK_STREAM, SOCK_DGRAM, SOL_SOCKET, SO_REUSEADDR = 2, 10, 1, 2, 1, 2
class gaierror(OSError):
    pass
timeout = TimeoutError
error = OSError
def gethostname():
    return _system.hostname()
getfqdn = gethostname
def gethostbyname(name):
    done = subprocess.run(['getent', 'ahostsv4', name], capture_output=True, text=True)
    if done.returncode:
        raise gaierror(-2, 'Name or service not known')
    return done.stdout.split()[0]
class socket:
    def __init__(self, *kind):
        self._timeout = None
    def settimeout(self, seconds):
        self._timeout = seconds
    def setsockopt(self, *words):
        pass
    def connect_ex(self, address):
        host, port = address
        return _system.connect(gethostbyname(host), port, self._timeout)
    def connect(self, address):
        code = self.connect_ex(address)
        if code == 111:
            raise ConnectionRefusedError(111, 'Connection refused')
        if code == 110:
            raise timeout('timed out')
        if code:
            raise OSError(code, 'No route to host')
    def close(self):
        pass
    def __enter__(self):
        return self
    def __exit__(self, *why):
        pass
def create_connection(address, timeout=None):
    made = socket()
    made.settimeout(timeout)
    made.connect(address)
    return made
