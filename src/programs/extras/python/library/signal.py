SIGHUP, SIGINT, SIGKILL, SIGTERM, SIG_DFL, SIG_IGN = 1, 2, 9, 15, 0, 1
def signal(number, handler):
    return SIG_DFL
