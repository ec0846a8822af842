def makedirs(name, mode=0o777, exist_ok=False):
    if path.isdir(name):
        if not exist_ok:
            raise FileExistsError(17, 'File exists', name)
        return
    head = path.dirname(name.rstrip('/'))
    if head and not path.exists(head):
        makedirs(head, exist_ok=True)
    mkdir(name)
def walk(top, topdown=True):
    names = listdir(top)
    folders = [name for name in names if path.isdir(path.join(top, name))]
    if topdown:
        yield top, folders, [name for name in names if name not in folders]
    for name in folders:
        if not path.islink(path.join(top, name)):
            yield from walk(path.join(top, name), topdown)
    if not topdown:
        yield top, folders, [name for name in names if name not in folders]
def popen(command):
    import subprocess
    return subprocess.Popen(command, shell=True, stdout=subprocess.PIPE, text=True).stdout
