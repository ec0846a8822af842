import os, _system
def getuser():
    return os.getlogin()
def getpass(prompt='Password: '):
    return _system.secret(prompt)
