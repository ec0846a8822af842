"""Gives parameters of real resource agents, and directives of the real httpd, right and wrong values, and records the effect.

Each experiment is a shell script that runs unchanged in the simulator. Here it gets namespaces of its own, with node1's
addresses and a loop device as $DISK. Run it as root. Name groups to record only those.
"""
import json
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

MACHINE = """
mount -t tmpfs none /run; mount -t tmpfs none /mnt; mount -t tmpfs none /srv; mkdir /run/resource-agents
ip link set lo up
for n in 0 1; do ip link add eth$n type veth peer name peer$n; ip link set peer$n up; ip link set eth$n up; done
ip addr add 192.168.122.110/24 brd + dev eth0; ip addr add 192.168.90.110/24 brd + dev eth1; ip route add default via 192.168.122.1
mkdir /run/bin; ln -s /usr/sbin/apache2 /run/bin/httpd; ln -s /usr/bin/false /run/bin/modprobe; PATH=/run/bin:/usr/sbin:/usr/bin
"""
LOOP = 'truncate -s 16M /run/disk; DISK=$(losetup -f --show /run/disk); trap "losetup -d $DISK" EXIT\n'

CALL = "call() { timeout 8 /usr/lib/ocf/resource.d/heartbeat/$AGENT $1 &> /dev/null; echo $1 $?; }"


def agent(name, parameters, before="", effect="", after=""):
    exports = " ".join(f"OCF_RESKEY_{each}" for each in parameters)
    steps = [f"export OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=probe AGENT={name} {exports}", before]
    return "\n".join(step for step in [*steps, "call start; call monitor", effect, "call stop", after] if step)


def address(parameters, before=""):
    show = r"""ip -o addr | grep -F " $OCF_RESKEY_ip/" | sed 's/^[0-9]*: //; s/ *\\.*//' | tr -s ' '"""
    return agent("IPaddr2", parameters.split(), before, show, show)


def filesystem(parameters, before="", effect=""):
    show = "findmnt -no TARGET,FSTYPE -S $DISK; findmnt -no OPTIONS -S $DISK | grep -oE '^r[ow]|noatime'"
    given = ["device=$DISK", "directory=/mnt/d", "fstype=ext4", *parameters.split()]
    return agent("Filesystem", given, f"mkfs.ext4 -qF -L data $DISK; {before}".rstrip("; "), f"{show}; {effect}".rstrip("; "), show)


MODULES = "mpm_event authz_core authz_host access_compat status dir autoindex alias"
SERVER = f"""serve() {{
  mkdir -p /srv/www/sub; echo '<html>home</html>' | tee /srv/www/index.html > /srv/www/sub/index.html
  for m in {MODULES}; do echo "LoadModule ${{m}}_module /usr/lib/apache2/modules/mod_$m.so"; done > /srv/httpd.conf
  printf '%s\\n' 'ServerName probe' 'User daemon' 'Group daemon' 'PidFile /run/probe.pid' 'ErrorLog /srv/errors' 'DocumentRoot /srv/www' "$@" >> /srv/httpd.conf
}}"""
STATUS = ["<Location /server-status>", "SetHandler server-status", "</Location>"]


def apache(parameters, lines=("Listen 80", *STATUS)):
    return agent("apache", ["configfile=/srv/httpd.conf", *shlex.split(parameters, posix=False)], f"serve {shlex.join(lines)}")


def httpd(*lines, path="/", effect=""):
    """Asks from loopback, and from another address of the machine."""
    fetch = f"for to in 127.0.0.1 192.168.90.110; do curl -s -o /dev/null -w '%{{http_code}}\\n' $to{path}; done"
    start = "httpd -f /srv/httpd.conf -k start &> /dev/null; echo start $?; sleep 0.5"
    return "\n".join(step for step in [f"serve {shlex.join(['Listen 80', *lines])}", start, fetch, effect] if step)


def located(rules, inner=None):
    lines = lambda path, text: [f"<Location {path}>", *text.split("; "), "</Location>"]
    return httpd(*lines("/", rules), *(lines("/sub", inner) if inner else []), path="/sub/")


VIP = "ip=192.168.90.77"
EXPERIMENTS = {
    "IPaddr2": [
        *(address(f"{VIP} {more}") for more in [
            "", "cidr_netmask=24", "cidr_netmask=255.255.255.0", "cidr_netmask=32", "cidr_netmask=25", "cidr_netmask=16",
            "cidr_netmask=0", "cidr_netmask=33", "cidr_netmask=x", "nic=eth1", "nic=eth0", "nic=eth9", "nic=eth1 cidr_netmask=16",
            "nic=eth0 cidr_netmask=24", "nic=eth1 cidr_netmask=32", "nic=eth1:web", "iflabel=web", "iflabel=much-too-long",
            "broadcast=192.168.90.127", "broadcast=x", "arp_count=x", "arp_sender=x",
        ]),
        *(address(each) for each in ["ip=10.9.9.9", "ip=10.9.9.9 cidr_netmask=24", "ip=10.9.9.9 nic=eth1 cidr_netmask=24", "ip=192.168.90.777", "ip=node1"]),
        address(f"{VIP} cidr_netmask=16", "ip route del default"),
        address("ip=10.9.9.9", "ip route add 10.9.9.0/24 dev eth1"),
        address("ip=10.9.9.9", "ip route add 10.9.9.0/24 via 192.168.90.1"),
        address(VIP, "ip addr add 192.168.90.100/25 dev eth0"),
        address(VIP, "ip addr add 192.168.90.77/24 dev eth1"),
        address(f"{VIP} nic=eth1 cidr_netmask=24", "ip addr add 192.168.90.77/24 dev eth0"),
        address(f"{VIP} cidr_netmask=24", "ip addr add 192.168.90.77/32 dev eth1"),
        address(VIP, "ip link set eth1 down"),
        address(f"{VIP} nic=eth1 cidr_netmask=24", "ip link set eth1 down"),
    ],
    "Filesystem": [
        *(filesystem(each) for each in [
            "", "device=/dev/absent", "directory=/mnt/d/", "directory=/mnt/a/b",
            "fstype=xfs", "fstype=auto", "fstype=absent", "fstype=", "options=ro,noatime", "options=absent", "run_fsck=force",
            "run_fsck=x", "CRM_meta_clone=0 CRM_meta_clone_max=2",
            "CRM_meta_clone=0 CRM_meta_clone_max=2 force_clones=true", 
        ]),
        *(filesystem(f"CRM_meta_clone=0 CRM_meta_clone_max=2 options=ro fstype={type}", "OCF_RESKEY_device=/dev/absent") for type in ["ext2", "ext3", "ext4", "xfs", "vfat"]),
        filesystem("device=/srv/file", "touch /srv/file"),
        filesystem("directory=/srv/file", "touch /srv/file"),
        filesystem("", "mkdir /mnt/d; mount -t tmpfs none /mnt/d"),
        filesystem("", "mkdir /mnt/e; mount $DISK /mnt/e"),
        filesystem("", effect="OCF_CHECK_LEVEL=20 call monitor; ls -A /mnt/d"),
        filesystem("statusfile_prefix=own/", effect="OCF_CHECK_LEVEL=20 call monitor; ls -A /mnt/d"),
        filesystem("options=ro", effect="OCF_CHECK_LEVEL=10 call monitor; OCF_CHECK_LEVEL=20 call monitor"),
        *(filesystem(f"CRM_meta_timeout=2000 force_unmount={value}", effect="(cd /mnt/d; exec sleep 9) &> /dev/null & sleep 0.2") for value in ["true", "safe", "false"]),
    ],
    "apache": [
        *(apache(each) for each in [
            "", "configfile=/srv/absent.conf", "httpd=/absent", "statusurl=http://127.0.0.1/server-status", "statusurl=http://127.0.0.1/absent",
            "statusurl=http://127.0.0.1:81/server-status", "statusurl=127.0.0.1/server-status", "statusurl=http://127.0.0.1/sub",
            "statusurl=https://127.0.0.1/server-status", "testregex=Uptime", "testregex=absent", "testregex='absent|uptime'",
            "testregex='Server[[:space:]]uptime'", "port=80", "port=81", "client=curl", "client=absent",
        ]),
        apache("", ["Listen 8080", *STATUS]),
        apache("", ["Listen 192.168.90.110:80", *STATUS]),
        apache("", ["Listen 80"]),
        apache("", ["Listen 80", "<Location /server-status>", "SetHandler server-status", "Require all denied", "</Location>"]),
        *(apache(f"statusurl=http://127.0.0.1/server-status {more}", ["Listen 80", "<IfDefine OWN>", *STATUS, "</IfDefine>"]) for more in ["", "options=-DOWN"]),
    ],
    "httpd": [
        *(located(rules) for rules in [
            "Order deny,allow; Allow from 10.9.9.9", "Order allow,deny; Allow from 10.9.9.9", "Order allow,deny", "Allow from 10.9.9.9",
            "Order deny,allow; Deny from all; Allow from 127.0.0.1", "Order allow,deny; Deny from all; Allow from 127.0.0.1",
            "Order allow,deny; Allow from all; Deny from 192.168", "Deny from 192.168.90.0/255.255.255.0", "Deny from all; Allow from localhost",
            "Order mutual-failure; Allow from 127.0.0.0/8", "Order deny, allow", "Order first", "Allow 127.0.0.1",
            "Deny from all; Require all granted", "Allow from all; Require all denied", "Deny from all; Require all granted; Satisfy any",
            "Require local", "Require ip 127.0.0.1", "Require ip 10.9.9.9; Require ip 192.168.90", "Require ip 192.168.90.0/255.255.255.0",
            "Require ip node1", "Require host localhost", "Require all", "Require nobody", "Require not ip 127.0.0.1", "Require method POST",
            "<RequireAll>; Require all granted; Require not ip 127.0.0.1; </RequireAll>",
            "<RequireAll>; Require local; Require ip 127.0.0.1; </RequireAll>",
            "<RequireAll>; Require all granted; <RequireNone>; Require ip 192.168; </RequireNone>; </RequireAll>",
            "<RequireAny>; Require all denied; Require ip 192.168; </RequireAny>",
        ]),
        located("Deny from all", "Require all granted"),
        located("Deny from all", "Order deny,allow"),
        located("Require all denied", "Allow from all"),
        located("Require all denied", "Require ip 127.0.0.1"),
        *(httpd(line, path="/absent") for line in [
            "ErrorLog /absent/errors", "ErrorLog syslog:local1", "CustomLog /absent/access common", "CustomLog /srv/access",
            "ErrorLog '|/usr/bin/cat'", "CustomLog '|/usr/bin/cat' common", "CustomLog '|/absent' common", "ErrorLog '|/absent'",
            "User absent", "Group absent", "User root", "DocumentRoot /absent", "Listen 10.9.9.9:81", "Listen x", "Alias /absent /srv/www/index.html", "Redirect /absent /sub/",
        ]),
        httpd("Define OWN", "<IfDefine OWN>", "Redirect / http://other/", "</IfDefine>"),
        httpd("<IfModule !mod_status.c>", "Redirect / http://other/", "</IfModule>"),
        httpd("<IfVersion < 2.4>", "Redirect / http://other/", "</IfVersion>"),
        httpd("<IfVersion >= 2.4>", "Redirect / http://other/", "</IfVersion>"),
        httpd("DirectoryIndex absent.html"),
        httpd("<Directory /srv/*/sub>", "Require all denied", "</Directory>", path="/sub/"),
    ],
}


def observe(script):
    whole = "\n".join([MACHINE, LOOP if "$DISK" in script else "", CALL, SERVER, script])
    # On the command line, the script would look like a server to the apache agent.
    command = ["unshare", "-nmpf", "--mount-proc", "bash", "-c", 'eval "$SCRIPT"']
    environment = {"PATH": "/usr/sbin:/usr/bin", "SCRIPT": whole}
    done = subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL, cwd="/", env=environment)
    return {"script": script, "prints": done.stdout}


# The agents mostly sleep.
with ThreadPoolExecutor(4) as pool:
    groups = {name: list(pool.map(observe, EXPERIMENTS[name])) for name in sys.argv[1:] or EXPERIMENTS}
print(json.dumps({"source": "resource-agents 4.12.0 and httpd 2.4, by tools/probes/experiments.py", "functions": f"{CALL}\n{SERVER}", "groups": groups}))
