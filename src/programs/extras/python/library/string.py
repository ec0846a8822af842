ascii_lowercase = 'abcdefghijklmnopqrstuvwxyz'
ascii_uppercase = ascii_lowercase.upper()
ascii_letters = ascii_lowercase + ascii_uppercase
digits = '0123456789'
hexdigits = digits + 'abcdefABCDEF'
punctuation = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~'
whitespace = ' \t\n\r\x0b\x0c'
printable = digits + ascii_letters + punctuation + whitespace
import re
class Template:
    def __init__(self, template):
        self.template = template
    def substitute(self, values={}, **named):
        all = {**values, **named}
        return re.sub(r'\$(?:\{(\w+)\}|(\w+)|(\$))', lambda m: '$' if m[3] else str(all[m[1] or m[2]]), self.template)
