import sys
def format_exc():
    type, value, _ = sys.exc_info()
    return 'Traceback (most recent call last):\n%s: %s\n' % (type.__name__, value)
def print_exc():
    sys.stderr.write(format_exc())
