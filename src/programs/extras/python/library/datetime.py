import time as _time
_DAYS = (31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31)
def _leap(year):
    return year % 4 == 0 and (year % 100 != 0 or year % 400 == 0)
def _ordinal(year, month, day):
    before = year - 1
    days = before * 365 + before // 4 - before // 100 + before // 400 + sum(_DAYS[:month - 1]) + day
    return days + (1 if month > 2 and _leap(year) else 0)
def _civil(ordinal):
    year = ordinal * 400 // 146097 + 1
    while _ordinal(year, 1, 1) > ordinal:
        year -= 1
    month = 12
    while _ordinal(year, month, 1) > ordinal:
        month -= 1
    return year, month, ordinal - _ordinal(year, month, 1) + 1
class timedelta:
    def __init__(self, days=0, seconds=0, microseconds=0, milliseconds=0, minutes=0, hours=0, weeks=0):
        total = round(((days + weeks * 7) * 86400 + hours * 3600 + minutes * 60 + seconds) * 1000000 + milliseconds * 1000 + microseconds)
        self._micro = total
        self.days, rest = divmod(total, 86400000000)
        self.seconds, self.microseconds = divmod(rest, 1000000)
    def total_seconds(self):
        return self._micro / 1000000
    def __add__(self, other):
        return timedelta(microseconds=self._micro + other._micro) if isinstance(other, timedelta) else NotImplemented
    def __sub__(self, other):
        return timedelta(microseconds=self._micro - other._micro)
    def __mul__(self, times):
        return timedelta(microseconds=self._micro * times)
    __rmul__ = __mul__
    def __truediv__(self, other):
        return self._micro / other._micro if isinstance(other, timedelta) else timedelta(microseconds=self._micro / other)
    def __neg__(self):
        return timedelta(microseconds=-self._micro)
    def __eq__(self, other):
        return isinstance(other, timedelta) and self._micro == other._micro
    def __lt__(self, other):
        return self._micro < other._micro
    def __le__(self, other):
        return self._micro <= other._micro
    def __str__(self):
        text = '%d:%02d:%02d' % (self.seconds // 3600, self.seconds // 60 % 60, self.seconds % 60)
        if self.days:
            text = '%d day%s, ' % (self.days, '' if abs(self.days) == 1 else 's') + text
        return text + ('.%06d' % self.microseconds if self.microseconds else '')
    def __repr__(self):
        parts = [(name, getattr(self, name)) for name in ('days', 'seconds', 'microseconds')]
        return 'datetime.timedelta(' + (', '.join('%s=%d' % part for part in parts if part[1]) or '0') + ')'
class timezone:
    def __init__(self, offset, name=None):
        self._offset = offset
    def __str__(self):
        return 'UTC'
timezone.utc = timezone(timedelta(0))
class date:
    def __init__(self, year, month, day):
        if not 1 <= month <= 12:
            raise ValueError('month must be in 1..12')
        if not 1 <= day <= _DAYS[month - 1] + (1 if month == 2 and _leap(year) else 0):
            raise ValueError('day is out of range for month')
        self.year, self.month, self.day = year, month, day
    @classmethod
    def today(cls):
        now = _time.localtime()
        return cls(now[0], now[1], now[2])
    @classmethod
    def fromisoformat(cls, text):
        return cls(*[int(part) for part in text.split('-')])
    def toordinal(self):
        return _ordinal(self.year, self.month, self.day)
    def weekday(self):
        return (self.toordinal() + 6) % 7
    def isoweekday(self):
        return self.weekday() + 1
    def isoformat(self):
        return '%04d-%02d-%02d' % (self.year, self.month, self.day)
    def timetuple(self):
        return (self.year, self.month, self.day, 0, 0, 0, self.weekday(), 0, 0)
    def strftime(self, format):
        return _time.strftime(format, self.timetuple())
    def _key(self):
        return (self.year, self.month, self.day)
    def __add__(self, other):
        return date(*_civil(self.toordinal() + other.days))
    def __sub__(self, other):
        if isinstance(other, timedelta):
            return date(*_civil(self.toordinal() - other.days))
        return timedelta(self.toordinal() - other.toordinal())
    def __eq__(self, other):
        return isinstance(other, date) and self._key() == other._key()
    def __lt__(self, other):
        return self._key() < other._key()
    def __le__(self, other):
        return self._key() <= other._key()
    def __str__(self):
        return self.isoformat()
    def __repr__(self):
        return 'datetime.date(%d, %d, %d)' % self._key()
class datetime(date):
    def __init__(self, year, month, day, hour=0, minute=0, second=0, microsecond=0, tzinfo=None):
        super().__init__(year, month, day)
        self.hour, self.minute, self.second, self.microsecond, self.tzinfo = hour, minute, second, microsecond, tzinfo
    @classmethod
    def now(cls, tz=None):
        return cls.fromtimestamp(_time.time(), tz)
    @classmethod
    def utcnow(cls):
        return cls.utcfromtimestamp(_time.time())
    @classmethod
    def today(cls):
        return cls.now()
    @classmethod
    def fromtimestamp(cls, at, tz=None):
        parts = (_time.localtime if tz is None else _time.gmtime)(at)
        return cls(*parts[:6], int(at * 1000000) % 1000000, tz)
    @classmethod
    def utcfromtimestamp(cls, at):
        return cls(*_time.gmtime(at)[:6], int(at * 1000000) % 1000000)
    @classmethod
    def fromisoformat(cls, text):
        import re
        return cls(*[int(part) for part in re.split('[-T :.]', text)])
    @classmethod
    def strptime(cls, text, format):
        import re
        names = {'Y': r'\d{4}', 'm': r'\d{1,2}', 'd': r'\d{1,2}', 'H': r'\d{1,2}', 'M': r'\d{1,2}', 'S': r'\d{1,2}', 'f': r'\d{1,6}', 'b': '[A-Za-z]{3}', 'y': r'\d{2}'}
        pattern = re.sub('%(.)', lambda m: '(?P<%s>%s)' % (m[1], names[m[1]]), re.sub(r'([.()\[\]+*?|])', r'\\\1', format))
        found = re.fullmatch(pattern, text)
        if not found:
            raise ValueError("time data %r does not match format %r" % (text, format))
        part = found.groupdict()
        if 'b' in part:
            months = [cls(2000, month, 1).strftime('%b') for month in range(1, 13)]
            part['m'] = months.index(part['b'].title()) + 1
        year = 2000 + int(part['y']) if 'y' in part else int(part.get('Y', 1900))
        rest = [int(part.get(name, 0)) for name in 'HMS'] + [int(part.get('f', '0').ljust(6, '0'))]
        return cls(year, int(part.get('m', 1)), int(part.get('d', 1)), *rest)
    def timetuple(self):
        return (self.year, self.month, self.day, self.hour, self.minute, self.second, self.weekday(), 0, 0)
    def timestamp(self):
        return _time.mktime(self.timetuple()) + self.microsecond / 1000000
    def date(self):
        return date(self.year, self.month, self.day)
    def replace(self, **named):
        fields = ('year', 'month', 'day', 'hour', 'minute', 'second', 'microsecond')
        return datetime(*[named.get(name, getattr(self, name)) for name in fields])
    def strftime(self, format):
        return super().strftime(format.replace('%f', '%06d' % self.microsecond))
    def isoformat(self, sep='T'):
        text = super().isoformat() + sep + '%02d:%02d:%02d' % (self.hour, self.minute, self.second)
        return text + ('.%06d' % self.microsecond if self.microsecond else '') + ('+00:00' if self.tzinfo else '')
    def _micro(self):
        return ((self.toordinal() * 86400 + self.hour * 3600 + self.minute * 60 + self.second) * 1000000) + self.microsecond
    def _moved(self, by):
        days, rest = divmod(self._micro() + by, 86400000000)
        seconds, micro = divmod(rest, 1000000)
        return datetime(*_civil(days), seconds // 3600, seconds // 60 % 60, seconds % 60, micro)
    def __add__(self, other):
        return self._moved(other._micro)
    def __sub__(self, other):
        if isinstance(other, timedelta):
            return self._moved(-other._micro)
        return timedelta(microseconds=self._micro() - other._micro())
    def _key(self):
        return (self.year, self.month, self.day, self.hour, self.minute, self.second, self.microsecond)
    def __str__(self):
        return self.isoformat(' ')
    def __repr__(self):
        parts = self._key()
        return 'datetime.datetime(' + ', '.join(str(part) for part in (parts if parts[6] else parts[:6 if parts[5] else 5])) + ')'
