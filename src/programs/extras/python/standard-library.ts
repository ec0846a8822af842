import { namesIn, notSimulated } from '../../../kernel/support';

/** The modules of Python's standard library, and the submodules that scripts commonly import. */
export const STANDARD_MODULES =
  namesIn(`abc aifc argparse array ast asynchat asyncio asyncore atexit audioop base64 bdb binascii bisect builtins bz2
  cProfile calendar cgi cgitb chunk cmath cmd code codecs codeop collections collections.abc colorsys compileall
  concurrent configparser contextlib contextvars copy copyreg crypt csv ctypes curses dataclasses datetime dbm
  decimal difflib dis distutils doctest email encodings ensurepip enum errno faulthandler fcntl filecmp
  fileinput fnmatch fractions ftplib functools gc getopt getpass gettext glob graphlib grp gzip hashlib heapq
  hmac html http http.client http.cookiejar http.cookies http.server imaplib imghdr imp importlib inspect io
  ipaddress itertools json keyword lib2to3 linecache locale logging logging.config logging.handlers lzma mailbox
  mailcap marshal math mimetypes mmap modulefinder multiprocessing netrc nis nntplib numbers opcode operator
  optparse os ossaudiodev pathlib pdb pickle pickletools pipes pkgutil platform plistlib poplib posix posixpath
  pprint profile pstats pty pwd py_compile pyclbr pydoc pyexpat queue quopri random re readline reprlib resource
  rlcompleter runpy sched secrets select selectors shelve shlex shutil signal site smtpd smtplib sndhdr socket
  socketserver spwd sqlite3 ssl stat statistics string stringprep struct subprocess sunau symtable sys sysconfig
  syslog tabnanny tarfile telnetlib tempfile termios textwrap threading time timeit tkinter token tokenize trace
  traceback tracemalloc tty turtle types typing unicodedata unittest urllib urllib.response uu uuid venv
  warnings wave weakref webbrowser wsgiref xdrlib xml xmlrpc zipapp zipfile zipimport zlib zoneinfo`);

/** The message for a module that couldn't be imported although the real Python has it. `hasPackage`: its package could be. */
export function unsimulatedModule(name: string, hasPackage = false): string | undefined {
  const isStandard = STANDARD_MODULES.includes(hasPackage ? name : (name.split('.')[0] ?? ''));
  return isStandard ? notSimulated(`the module ${name}`) : undefined;
}
