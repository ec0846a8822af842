import subprocess
from urllib.error import URLError, HTTPError
class _Response:
    def __init__(self, status, body):
        self.status = self.code = status
        self._body = body
    def read(self):
        return self._body
    def getcode(self):
        return self.status
    def __enter__(self):
        return self
    def __exit__(self, *why):
        pass
def urlopen(url, data=None, timeout=None):
    words = ['curl', '-s', '-S', '-w', '\n%{http_code}', url] + (['-m', str(timeout)] if timeout else [])
    done = subprocess.run(words, capture_output=True)
    if done.returncode:
        why = {6: '[Errno -2] Name or service not known', 7: '[Errno 111] Connection refused', 28: 'timed out'}
        raise URLError(why.get(done.returncode, done.stderr.decode().strip()))
    body, _, code = done.stdout.rpartition(b'\n')
    if int(code) >= 400:
        raise HTTPError(int(code))
    return _Response(int(code), body)
