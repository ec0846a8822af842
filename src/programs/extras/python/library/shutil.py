import os, _system, subprocess
def copy(source, target):
    if os.path.isdir(target):
        target = os.path.join(target, os.path.basename(source))
    with open(source, 'rb') as old, open(target, 'wb') as new:
        new.write(old.read())
    os.chmod(target, os.stat(source).st_mode & 0o7777)
    return target
copy2 = copyfile = copy
def _call(*words):
    done = subprocess.run(words, capture_output=True, text=True)
    if done.returncode:
        raise OSError(done.stderr.strip())
def copytree(source, target):
    _call('cp', '-a', source, target)
    return target
def move(source, target):
    _call('mv', source, target)
    return target
def rmtree(path, ignore_errors=False):
    if not os.path.exists(path):
        if ignore_errors:
            return
        raise FileNotFoundError(2, 'No such file or directory', path)
    _call('rm', '-rf', path)
def which(name):
    if '/' in name:
        return name if os.path.isfile(name) else None
    for folder in os.environ.get('PATH', '').split(':'):
        if os.path.isfile(os.path.join(folder, name)):
            return os.path.join(folder, name)
    return None
import collections
_usage = collections.namedtuple('usage', 'total used free')
def disk_usage(path):
    words = subprocess.check_output(['df', '-B1', '--output=size,used,avail', path], text=True).split()[-3:]
    return _usage(*[int(word) for word in words])
def get_terminal_size(fallback=(80, 24)):
    return _system.terminal()
