import re
def dedent(text):
    lines = text.split('\n')
    indents = [len(line) - len(line.lstrip()) for line in lines if line.strip()]
    cut = min(indents, default=0)
    return '\n'.join(line[cut:] if line.strip() else '' for line in lines)
def indent(text, prefix):
    return ''.join(prefix + line if line.strip() else line for line in text.splitlines(True))
def wrap(text, width=70, initial_indent='', subsequent_indent=''):
    lines, line = [], initial_indent
    for word in text.split():
        if line.strip() and len(line) + 1 + len(word) > width:
            lines.append(line)
            line = subsequent_indent
        line += (' ' if line.strip() else '') + word
    return lines + [line] if line.strip() else lines
def fill(text, width=70, **named):
    return '\n'.join(wrap(text, width, **named))
def shorten(text, width, placeholder=' [...]'):
    text = ' '.join(text.split())
    if len(text) <= width:
        return text
    return text[:width - len(placeholder)].rsplit(' ', 1)[0] + placeholder
