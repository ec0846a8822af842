class Error(Exception):
    pass
class NoSectionError(Error):
    pass
class ConfigParser:
    def __init__(self, **rest):
        self._sections = {}
    def read_string(self, text):
        section = None
        for line in text.splitlines():
            line = line.strip()
            if not line or line[0] in '#;':
                continue
            if line.startswith('['):
                section = self._sections.setdefault(line[1:-1], {})
            else:
                key, _, value = line.partition('=') if '=' in line else line.partition(':')
                section[key.strip().lower()] = value.strip()
    def read(self, name):
        try:
            with open(name) as file:
                self.read_string(file.read())
        except FileNotFoundError:
            return []
        return [name]
    def sections(self):
        return list(self._sections)
    def has_section(self, name):
        return name in self._sections
    def has_option(self, section, name):
        return name.lower() in self._sections.get(section, {})
    def options(self, section):
        return list(self[section])
    def items(self, section):
        return list(self[section].items())
    def get(self, section, name, fallback=None):
        if section not in self._sections:
            raise NoSectionError('No section: %r' % section)
        return self._sections[section].get(name.lower(), fallback)
    def getint(self, section, name):
        return int(self.get(section, name))
    def getboolean(self, section, name):
        return self.get(section, name).lower() in ('1', 'yes', 'true', 'on')
    def add_section(self, name):
        self._sections[name] = {}
    def set(self, section, name, value):
        self._sections[section][name.lower()] = value
    def write(self, file):
        for name, section in self._sections.items():
            file.write('[%s]\n' % name)
            for key, value in section.items():
                file.write('%s = %s\n' % (key, value))
            file.write('\n')
    def __getitem__(self, name):
        if name not in self._sections:
            raise KeyError(name)
        return self._sections[name]
    def __setitem__(self, name, values):
        self._sections[name] = {key.lower(): str(value) for key, value in values.items()}
    def __contains__(self, name):
        return name in self._sections
    def __iter__(self):
        return iter(self._sections)
