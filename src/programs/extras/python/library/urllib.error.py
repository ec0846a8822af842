class URLError(OSError):
    def __init__(self, reason):
        self.reason = reason
    def __str__(self):
        return '<urlopen error %s>' % self.reason
class HTTPError(URLError):
    def __init__(self, code):
        self.code, self.reason = code, {403: 'Forbidden', 404: 'Not Found', 500: 'Internal Server Error', 503: 'Service Unavailable'}.get(code, '')
    def __str__(self):
        return 'HTTP Error %d: %s' % (self.code, self.reason)
