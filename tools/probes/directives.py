"""Lists the directives that a server accepts. Candidates come from its manual, its help or the strings of its binary.

usage: directives.py chrony|haproxy|nginx|postgresql|sshd, or directives.py mysql MARIADBD MYSQLD
"""
import gzip
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path


def run(*command, stdin=""):
    return subprocess.run(command, input=stdin, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout


def check(text, *command):
    with tempfile.NamedTemporaryFile("w") as config:
        config.write(f"{text}\n")
        config.flush()
        return run(*command, config.name)


def unzipped(path):
    return gzip.decompress(Path(path).read_bytes()).decode()


def words_in(binary):
    return {word.decode() for word in re.findall(rb"[a-z][a-z0-9_-]+(?=\0)", Path(binary).read_bytes())}


def listed(names):
    return " ".join(sorted(set(names)))


def chrony():
    documented = re.findall(r"\\fB(\w+)\\fP", unzipped("/usr/share/man/man5/chrony.conf.5.gz"))
    candidates = {*map(str.lower, documented), *words_in("/usr/sbin/chronyd"), "commandkey"}
    return listed(name for name in candidates if "Invalid directive" not in check(name, "chronyd", "-p", "-f"))


def sshd():
    documented = re.findall(r"^\.It Cm (\w+)", unzipped("/usr/share/man/man5/sshd_config.5.gz"), re.M)
    # The linker keeps a name that ends another one only once.
    candidates = {word[at:] for word in words_in("/usr/sbin/sshd") if word.isalnum() for at in range(len(word) - 3)}
    candidates = sorted(candidates - {name.lower() for name in documented})
    known = [name.lower() for name in documented if name[0].isupper()]
    while candidates:
        output = check("\n".join(f"{name} yes" for name in candidates), "/usr/sbin/sshd", "-t", "-f")
        unknown = set(re.findall(r"Bad configuration option: (\w+)", output))
        # A bad value ends the reading.
        reached = max(map(int, re.findall(r"line (\d+)", output)), default=len(candidates))
        known += [name for name in candidates[:reached] if name not in unknown]
        candidates = candidates[reached:]
    return listed(known)


def nginx():
    binary = Path("/usr/sbin/nginx").read_bytes()
    documented = re.findall(r"ngxDirective\w* (?:contained )?(\w+)$", Path("/usr/share/vim/addons/syntax/nginx.vim").read_text(), re.M)
    candidates = {name for name in documented if f"{name}\0".encode() in binary}
    return listed(name for name in candidates if "unknown directive" not in check(f"{name};", "nginx", "-t", "-c"))


def nginx_variables():
    # The linker keeps a name that ends another one only once.
    parts = [word.split("_") for word in words_in("/usr/sbin/nginx") if "-" not in word and not word.startswith("ngx_")]
    candidates = {"_".join(each[at:]) for each in parts for at in range(len(each))}
    candidates |= {"uri", "args", "host", "pid", "https", "status", "request", "scheme", "pipe", "msec", "connection", "hostname"}
    unlisted = r"[^a-z]|$|(arg|cookie|http|(sent|upstream)_(http|trailer)|upstream_cookie)_|.*_internal_"
    used = "events {{}} http {{ log_format a ${}; }}"
    return listed(name for name in candidates if not re.match(unlisted, name) and "successful" in check(used.format(name), "nginx", "-t", "-c"))


def haproxy_rules():
    def dumped(kind):
        return run("haproxy", f"-dK{kind}", "-q", "-c", "-f", "/dev/null")

    def actions(side):
        complaint = check(f"listen a\n {side} nonsense", "haproxy", "-c", "-f")
        return " ".join(re.findall(r"'([^']+)'", complaint.split(" expects ")[1].split(", but got")[0]))

    fetches = re.findall(r"^\[.*\] ([a-z0-9_.-]+)", dumped("smp"), re.M) + re.findall(r"^[a-z0-9_.-]+", dumped("acl"), re.M)
    return {"fetch": listed(fetches), **{side: actions(side) for side in ["http-request", "http-response"]}}


def haproxy():
    manual = unzipped("/usr/share/doc/haproxy/configuration.txt.gz")
    of_global = manual.split('supported in the "global" section :')[1].split("\n3.1. ")[0]
    of_proxies = re.findall(r"^([a-z][\w-]*)(?: ([\w-]+))?.* [X-] .* [X-]$", manual.split("\n keyword    ")[1], re.M)
    registered = run("haproxy", "-dKcfg", "-q", "-c", "-f", "/dev/null")
    return {
        "global": listed(re.findall(r"^   - (\S+)", of_global, re.M) + registered.split("\nglobal\n")[1].split("\nlisten\n")[0].split()),
        "proxy": listed(keyword for keyword, _ in of_proxies),
        "server": listed(re.findall(r"server <name> <addr> (\S+)", registered)),
        **{keyword: listed(word for first, word in of_proxies if first == keyword) for keyword in ["option", "stats", "timeout"]},
    }


def postgresql():
    server = ["/usr/lib/postgresql/15/bin/postgres", "--single", "-c", "dynamic_shared_memory_type=mmap", "-D", "/etc/postgresql/15/main"]
    output = run("runuser", "-u", "postgres", "--", *server, stdin="select lower(name) from pg_settings\n")
    return listed(re.findall(r'lower = "(\w+)"', output))


def mysql(mariadbd, mysqld):
    def options(server):
        output = run(server, "--no-defaults", "--verbose", "--help")
        return [name.replace("-", "_") for name in re.findall(r"^  (?:-\S, )?--([\w-]+)", output, re.M)]

    # MariaDB's help leaves out the outdated options that it only warns about.
    current = options(mariadbd)
    words = {word.replace("-", "_") for word in words_in(mariadbd) if "-" in word}
    candidates = [f"--loose-{word}=1" for word in words if not any(word in name or word.endswith(name) for name in current)]
    outdated = re.findall(r"'([\w-]+)' (?:was removed|is MySQL)", run(mariadbd, "--no-defaults", "--verbose", "--help", *candidates))
    return {"mariadb": listed(current + [name.replace("-", "_") for name in outdated]), "mysql": listed(options(mysqld))}


PROBES = {probe.__name__: probe for probe in [chrony, haproxy, haproxy_rules, mysql, nginx, nginx_variables, postgresql, sshd]}
print(json.dumps(PROBES[sys.argv[1]](*sys.argv[2:])))
