import _system, sys
PIPE, STDOUT, DEVNULL = -1, -2, -3
class SubprocessError(Exception):
    pass
class CalledProcessError(SubprocessError):
    def __init__(self, returncode, cmd, output=None, stderr=None):
        super().__init__(returncode, cmd)
        self.returncode, self.cmd, self.output, self.stdout, self.stderr = returncode, cmd, output, output, stderr
    def __str__(self):
        return "Command '%s' returned non-zero exit status %d." % (self.cmd, self.returncode)
class TimeoutExpired(SubprocessError):
    pass
class CompletedProcess:
    def __init__(self, args, returncode, stdout=None, stderr=None):
        self.args, self.returncode, self.stdout, self.stderr = args, returncode, stdout, stderr
    def check_returncode(self):
        if self.returncode:
            raise CalledProcessError(self.returncode, self.args, self.stdout, self.stderr)
    def __repr__(self):
        parts = ['args=%r' % (self.args,), 'returncode=%r' % self.returncode]
        if self.stdout is not None:
            parts.append('stdout=%r' % self.stdout)
        if self.stderr is not None:
            parts.append('stderr=%r' % self.stderr)
        return 'CompletedProcess(' + ', '.join(parts) + ')'
def run(args, stdin=None, input=None, stdout=None, stderr=None, capture_output=False, shell=False, cwd=None,
        timeout=None, check=False, encoding=None, errors=None, text=None, env=None, universal_newlines=None, **rest):
    if capture_output:
        stdout = stderr = PIPE
    words = ['/bin/sh', '-c', args] if shell else [args] if isinstance(args, str) else [str(word) for word in args]
    keeps = stdout is not None or stderr is not None
    code, out, err = _system.run(words, input, keeps, cwd, env)
    as_text = text or encoding or universal_newlines
    if keeps:
        if stderr == STDOUT:
            out, err = out + err, b''
        if stdout is None or hasattr(stdout, 'write'):
            (stdout or sys.stdout).write(out.decode())
        if stderr is None or hasattr(stderr, 'write'):
            (stderr or sys.stderr).write(err.decode())
    shown = lambda data, how: None if how != PIPE else data.decode() if as_text else data
    done = CompletedProcess(args, code, shown(out, stdout), shown(err, stderr))
    if check:
        done.check_returncode()
    return done
def call(args, **named):
    return run(args, **named).returncode
def check_call(args, **named):
    run(args, check=True, **named)
    return 0
def check_output(args, **named):
    return run(args, stdout=PIPE, check=True, **named).stdout
def getstatusoutput(command):
    done = run(command, shell=True, stdout=PIPE, stderr=STDOUT, text=True)
    return done.returncode, done.stdout.rstrip('\n')
def getoutput(command):
    return getstatusoutput(command)[1]
class Popen:
    def __init__(self, args, **named):
        self.args, self._named, self.returncode, self.stdout, self.stderr = args, named, None, None, None
        if named.get('stdin') != PIPE:
            self._finish()
    def _finish(self, input=None):
        if self.returncode is None:
            done = run(self.args, input=input, **self._named)
            self.returncode, self._out, self._err = done.returncode, done.stdout, done.stderr
            self.stdout, self.stderr = _Kept(done.stdout), _Kept(done.stderr)
    def communicate(self, input=None, timeout=None):
        self._finish(input)
        return self._out, self._err
    def wait(self, timeout=None):
        self._finish()
        return self.returncode
    poll = wait
    def __enter__(self):
        return self
    def __exit__(self, *why):
        self.wait()
class _Kept:
    def __init__(self, data):
        self._data = data
    def read(self):
        data, self._data = self._data, self._data[:0]
        return data
    def __iter__(self):
        return iter((self._data or '').splitlines(True))
