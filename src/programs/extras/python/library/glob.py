import os, re
def _pattern(text):
    return re.compile(''.join('[^/]*' if c == '*' else '[^/]' if c == '?' else c if c in '[]' else re.escape(c) for c in text))
def glob(pathname, recursive=False):
    found = ['/' if pathname.startswith('/') else '']
    for part in [each for each in pathname.split('/') if each]:
        after = []
        for folder in found:
            if not any(c in part for c in '*?['):
                if os.path.lexists(folder + part):
                    after.append(folder + part + '/')
            elif os.path.isdir(folder or '.'):
                names = [name for name in os.listdir(folder or '.') if _pattern(part).fullmatch(name)]
                after += [folder + name + '/' for name in names if part.startswith('.') or not name.startswith('.')]
        found = after
    return [path[:-1] if len(path) > 1 else path for path in found]
def iglob(pathname):
    return iter(glob(pathname))
