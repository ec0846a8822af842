import sys, os
SUPPRESS = '==SUPPRESS=='
class Namespace:
    def __init__(self, **named):
        for name, value in named.items():
            setattr(self, name, value)
    def __repr__(self):
        return 'Namespace(' + ', '.join('%s=%r' % pair for pair in vars(self).items()) + ')'
class ArgumentTypeError(Exception):
    pass
class _BadValue(Exception):
    pass
def _as_typed(some, words):
    left, ordered = list(some), []
    for word in reversed(words):
        if word in left:
            left.remove(word)
            ordered.insert(0, word)
    return ordered + left
class _Argument:
    def __init__(self, flags, action='store', nargs=None, const=None, default=None, type=None, choices=None, required=False, help=None, metavar=None, dest=None, version=None):
        self.flags, self.action, self.nargs, self.const, self.default = flags, action, nargs, const, default
        self.type, self.choices, self.required, self.help, self.metavar, self.version = type, choices, required, help, metavar, version
        self.is_option = flags[0].startswith('-')
        long = [flag for flag in flags if flag.startswith('--')] or flags
        self.dest = dest or long[0].lstrip('-').replace('-', '_')
        if action == 'store_true' and default is None:
            self.default = False
        if action == 'store_false' and default is None:
            self.default = True
    def takes(self):
        return self.action in ('store', 'append')
    def value_name(self):
        if self.metavar:
            return self.metavar
        if self.choices:
            return '{' + ','.join(str(choice) for choice in self.choices) + '}'
        return self.dest.upper() if self.is_option else self.dest
    def values_text(self):
        name = self.value_name()
        if not self.takes():
            return ''
        return {'*': '[%s ...]' % name, '+': '%s [%s ...]' % (name, name), '?': '[%s]' % name, None: name}.get(self.nargs, ' '.join([name] * self.nargs) if isinstance(self.nargs, int) else name)
    def name(self):
        return '/'.join(self.flags) if self.is_option else self.value_name()
    def convert(self, text):
        try:
            value = self.type(text) if self.type else text
            if self.choices is None or value in self.choices:
                return value
            problem = f'invalid choice: {value!r} (choose from {repr(list(self.choices))[1:-1]})'
        except (ArgumentTypeError, TypeError, ValueError) as error:
            problem = error if isinstance(error, ArgumentTypeError) else f'invalid {self.type.__name__} value: {text!r}'
        raise _BadValue(f'argument {self.name()}: {problem}')
class _Commands:
    def __init__(self, parser, dest, required, help):
        self.parser, self.dest, self.required, self.parsers, self.help = parser, dest, required, {}, help
    def add_parser(self, name, help=None, **named):
        made = ArgumentParser(prog=self.parser.prog + ' ' + name, **named)
        self.parsers[name] = (made, help)
        return made
class ArgumentParser:
    def __init__(self, prog=None, description=None, epilog=None, usage=None, formatter_class=None, add_help=True, **rest):
        self.prog = prog or os.path.basename(sys.argv[0])
        self.description, self.epilog, self._usage = description, epilog, usage
        self._arguments, self._commands, self._defaults, self._exclusive = [], None, {}, []
        if add_help:
            self.add_argument('-h', '--help', action='help', help='show this help message and exit')
    def add_argument(self, *flags, **named):
        made = _Argument(flags, **named)
        self._arguments.append(made)
        return made
    def add_argument_group(self, *words, **named):
        return self
    def add_mutually_exclusive_group(self, required=False):
        return self
    def add_subparsers(self, dest=None, required=False, help=None, **rest):
        self._commands = _Commands(self, dest, required, help)
        return self._commands
    def set_defaults(self, **named):
        self._defaults.update(named)
    def _parts(self):
        options = [each for each in self._arguments if each.is_option]
        places = [each for each in self._arguments if not each.is_option]
        return options, places
    def format_usage(self):
        if self._usage:
            return 'usage: ' + self._usage + '\n'
        options, places = self._parts()
        words = []
        for each in options:
            text = (each.flags[0] + ' ' + each.values_text()).strip()
            words.append(text if each.required else '[' + text + ']')
        words += [each.values_text() for each in places]
        if self._commands:
            words.append('{' + ','.join(self._commands.parsers) + '} ...')
        head = 'usage: ' + self.prog + ' '
        if len(head + ' '.join(words)) <= 78:
            return (head + ' '.join(words)).rstrip() + '\n'
        lines, line = [], head.rstrip()
        for word in words:
            if len(line) + 1 + len(word) > 78:
                lines.append(line)
                line = ' ' * (len(head) - 1)
            line += ' ' + word
        return '\n'.join(lines + [line]) + '\n'
    def format_help(self):
        import textwrap
        options, places = self._parts()
        text = self.format_usage()
        with_values = lambda each: ', '.join((flag + ' ' + each.values_text()).strip() for flag in each.flags)
        if self.description:
            text += '\n' + textwrap.fill(self.description, 78) + '\n'
        names = [each.value_name() for each in places] + [with_values(each) for each in options]
        width = min(24, max(map(len, names), default=0) + 4)
        def table(title, rows):
            if not rows:
                return ''
            out = '\n' + title + ':\n'
            for name, help in rows:
                line = '  ' + name
                if not help:
                    out += line + '\n'
                    continue
                lines = textwrap.wrap(help, 78 - width)
                if len(line) > width - 2:
                    out += line + '\n'
                    line = ''
                out += line.ljust(width) + ('\n' + ' ' * width).join(lines) + '\n'
            return out
        help_of = lambda each: (each.help or '').replace('%(default)s', str(each.default)).replace('%(prog)s', self.prog)
        rows = [(each.value_name(), help_of(each)) for each in places]
        if self._commands:
            rows.append(('{' + ','.join(self._commands.parsers) + '}', self._commands.help))
            rows += [('  ' + name, help) for name, (_, help) in self._commands.parsers.items() if help]
        text += table('positional arguments', rows)
        text += table('optional arguments', [(with_values(each), help_of(each)) for each in options])
        return text + ('\n' + self.epilog + '\n' if self.epilog else '')
    def print_help(self, file=None):
        (file or sys.stdout).write(self.format_help())
    def print_usage(self, file=None):
        (file or sys.stdout).write(self.format_usage())
    def exit(self, status=0, message=None):
        print(message or '', end='', file=sys.stderr)
        raise SystemExit(status)
    def error(self, message):
        self.exit(2, f'{self.format_usage()}{self.prog}: error: {message}\n')
    def parse_args(self, args=None, namespace=None):
        return self._parse(args, namespace, allows_unknown=False)[0]
    def parse_known_args(self, args=None, namespace=None):
        return self._parse(args, namespace, allows_unknown=True)
    def _parse(self, args, namespace, allows_unknown):
        words = list(sys.argv[1:] if args is None else args)
        try:
            found, unknown = self._read(list(words), namespace)
            unknown = _as_typed(unknown, words)
            if allows_unknown or not unknown:
                return found, unknown
            problem = 'unrecognized arguments: ' + ' '.join(unknown)
        except _BadValue as bad:
            problem = str(bad)
        self.error(problem)
    def _read(self, words, namespace):
        options, places = self._parts()
        found = namespace or Namespace()
        for each in self._arguments:
            if each.action not in ('help', 'version') and each.default != SUPPRESS:
                default = each.default
                if isinstance(default, str) and each.type:
                    default = each.type(default)
                setattr(found, each.dest, default)
        for name, value in self._defaults.items():
            setattr(found, name, value)
        flags = {flag: each for each in options for flag in each.flags}
        seen, plain, rest = set(), [], []
        while words:
            word = words.pop(0)
            if word == '--':
                plain += words
                break
            if not word.startswith('-') or word == '-' or (word[1:].replace('.', '', 1).isdigit() and word not in flags):
                plain.append(word)
                if self._commands and len(plain) > len(places):
                    return self._command(found, plain.pop(), words, plain, places, rest)
                continue
            name, equals, value = word.partition('=')
            if name.startswith('--') and name not in flags:
                like = [flag for flag in flags if flag.startswith(name)]
                if len(like) > 1:
                    self.error('ambiguous option: %s could match %s' % (name, ', '.join(like)))
                name = like[0] if like else name
            if not name.startswith('--') and len(word) > 2 and word[:2] in flags:
                name, value = word[:2], word[2:].lstrip('=')
                equals = flags[name].takes()
                if not equals:
                    words.insert(0, '-' + value)
            each = flags.get(name)
            if not each:
                rest.append(word)
                continue
            seen.add(each.dest)
            if each.action == 'help':
                self.print_help()
                self.exit()
            elif each.action == 'version':
                print((each.version or '').replace('%(prog)s', self.prog))
                self.exit()
            elif each.action in ('store_true', 'store_false'):
                setattr(found, each.dest, each.action == 'store_true')
            elif each.action == 'store_const':
                setattr(found, each.dest, each.const)
            elif each.action == 'count':
                setattr(found, each.dest, (getattr(found, each.dest) or 0) + 1)
            else:
                given = [value] if equals else []
                most = 1 if each.nargs in (None, '?') else each.nargs if isinstance(each.nargs, int) else len(words)
                while len(given) < most and words and not (words[0].startswith('-') and words[0] != '-' and not words[0][1:].isdigit()):
                    given.append(words.pop(0))
                if not given and each.nargs == '?':
                    setattr(found, each.dest, each.const)
                    continue
                if len(given) < (each.nargs if isinstance(each.nargs, int) else 0 if each.nargs == '*' else 1):
                    self.error('argument %s: expected %s' % (each.name(), 'at least one argument' if each.nargs == '+' else 'one argument' if each.nargs is None else '%s arguments' % each.nargs))
                given = [each.convert(text) for text in given]
                given = given[0] if each.nargs in (None, '?') else given
                if each.action == 'append':
                    given = (getattr(found, each.dest) or []) + [given]
                setattr(found, each.dest, given)
        self._places(found, plain, places, rest)
        missing = [each.name() for each in options if each.required and each.dest not in seen]
        missing += self._missing
        if self._commands and self._commands.required:
            missing.append(self._commands.dest or '{' + ','.join(self._commands.parsers) + '}')
        if missing:
            self.error('the following arguments are required: ' + ', '.join(missing))
        if self._commands and self._commands.dest:
            setattr(found, self._commands.dest, None)
        return found, rest
    def _places(self, found, plain, places, rest):
        self._missing = []
        for at, each in enumerate(places):
            later = sum(1 for other in places[at + 1:] if other.nargs in (None, '+'))
            if each.nargs in ('*', '+'):
                count = max(0, len(plain) - later)
            elif each.nargs == '?':
                count = 1 if len(plain) > later else 0
            else:
                count = each.nargs or 1
            given, plain = plain[:count], plain[count:]
            if (each.nargs in (None, '+') and not given) or (isinstance(each.nargs, int) and len(given) < each.nargs):
                self._missing.append(each.value_name())
            elif given or each.nargs == '*':
                values = [each.convert(text) for text in given]
                if values or each.default is None:
                    setattr(found, each.dest, values[0] if each.nargs in (None, '?') else values)
        rest += plain
    def _command(self, found, name, words, plain, places, rest):
        if name not in self._commands.parsers:
            choices = ', '.join(repr(choice) for choice in self._commands.parsers)
            self.error('argument %s: invalid choice: %r (choose from %s)' % (self._commands.dest or '{' + ','.join(self._commands.parsers) + '}', name, choices))
        self._places(found, plain, places, rest)
        if self._commands.dest:
            setattr(found, self._commands.dest, name)
        _, more = self._commands.parsers[name][0].parse_known_args(words, found)
        return found, rest + more
def RawDescriptionHelpFormatter(*words):
    pass
ArgumentDefaultsHelpFormatter = RawTextHelpFormatter = HelpFormatter = RawDescriptionHelpFormatter
