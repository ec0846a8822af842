import os
def system():
    return 'Linux'
def node():
    return os.uname().nodename
def release():
    return os.uname().release
def machine():
    return 'x86_64'
def python_version():
    return '3.9.16'
def platform():
    return 'Linux-' + release() + '-x86_64-with-glibc2.34'
