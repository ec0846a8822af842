"""Lists the names of the settings that the real programs accept, from the programs themselves or else from their manuals.

Give it a folder into which `dpkg -x` has unpacked apache2-bin, corosync, dnf-doc, drbd-utils, libvirt0, lvm2,
multipath-tools, nfs-kernel-server, open-iscsi and systemd, with the libraries that this system lacks.
"""
import gzip
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(sys.argv[1])
LIBRARIES = ":".join(f"{ROOT}/{folder}/x86_64-linux-gnu" for folder in ["lib", "usr/lib"])


def run(program, *words):
    return subprocess.run([ROOT / program, *words], capture_output=True, text=True, env={"LD_LIBRARY_PATH": LIBRARIES}).stdout


def manual(page):
    text = gzip.decompress((ROOT / f"usr/share/man/man{page[-1]}/{page}.gz").read_bytes()).decode()
    return re.sub(r"\\f[BIRP]|\\&", "", text).replace("\\-", "-")


def between(text, start, end):
    return text.split(start, 1)[1].split(end, 1)[0]


def httpd():
    folder = ROOT / "usr/lib/apache2/modules"
    # Enterprise Linux's httpd package lacks these, and only one MPM loads at a time.
    absent = re.compile("mpm_|lua|ldap|session|auth_form|authnz_fcgi|md$|ident|imagemap|asis|xml2enc|proxy_html|bucketeer|case_filter")
    modules = sorted((path.stem[4:] for path in folder.glob("mod_*.so") if not absent.search(path.stem[4:])), key=len)
    names = []
    for mpm in ["mpm_event", "mpm_prefork"]:
        with tempfile.NamedTemporaryFile("w") as config:
            config.writelines(f"LoadModule {name}_module {folder}/mod_{name}.so\n" for name in [mpm, *modules])
            config.write("ErrorLog /dev/null\nDocumentRoot /\n")
            config.flush()
            names += re.findall(r"^(\S+) \(\S+\.c\)$", run("usr/sbin/apache2", "-f", config.name, "-L"), re.M)
    return names


def corosync():
    keys = re.findall(r"^\.TP\n(?:\.TP\n)?(\w+)(?: \(.*\))?$", manual("corosync.conf.5"), re.M)
    return keys + re.findall(r"^\.B (\w+):", manual("votequorum.5"), re.M)


def drbd():
    commands = ["new-resource", "attach", "new-peer", "peer-device-options"]
    options = [name for command in commands for name in re.findall(r'<option name="(.+?)"', run("sbin/drbdsetup", "xml-help", command))]
    page = manual("drbd.conf-9.0.5")
    sections = [between(page, f'"Section {name} Parameters"', ".SS") for name in ["global", "handlers", "startup"]]
    return [name for name in options if name != "set-defaults" and name[0] != "_"] + re.findall(r"^\.PP\n([a-z-]+)(?: .*)?\n\.RS", "".join(sections), re.M)


def exports():
    headings = re.findall(r"^\.TP\n\.IR? (.*)", manual("exports.5"), re.M)
    return [name for heading in headings for name in re.findall(r'(?:^|" and " )(\w+)', heading)]


def libvirt():
    """The elements of a domain, of its devices, and of the two kinds of device that are simulated."""
    tag = lambda node: node.tag.split("}")[1]
    trees = [ElementTree.parse(path) for path in (ROOT / "usr/share/libvirt/schemas").glob("*.rng") if re.match("domain(overrides)?.rng|.*(types|common)", path.name)]
    defines = {}
    for node in (node for tree in trees for node in tree.iter() if tag(node) == "define"):
        defines.setdefault(node.get("name"), []).extend(node)

    def children(node):
        for child in node:
            if tag(child) == "element":
                yield child
            else:
                yield from children(defines.get(child.get("name"), []) if tag(child) == "ref" else child)

    def names(node, path):
        for child in children(node):
            name = child.get("name")
            if name and not child.get("ns"):
                yield f"{path}{name}"
                if f"{path}{name}" in ["devices", "devices/disk", "devices/interface"]:
                    yield from names(child, f"{path}{name}/")

    return list(names(next(children(defines["domain"])), ""))


def systemd():
    """What the other unit types share with services is listed only for services."""
    items = run("lib/systemd/systemd", "--dump-configuration-items")
    sections = {name: re.findall(r"^(\w+)=", body, re.M) for name, body in re.findall(r"^\[(\w+)\]\n([^[]*(?:(?<!\n)\[[^[]*)*)", items, re.M)}
    own = lambda section: [name for name in sections[section] if name not in sections["Service"]]
    kinds = ["Automount", "Mount", "Path", "Socket", "Swap", "Timer"]
    return {"systemd.unit": sections["Unit"] + sections["Install"], "systemd.service": sections["Service"], **{f"systemd.{kind.lower()}": own(kind) for kind in kinds}}


multipath = re.findall(r"^\.TP\n\.B ([a-z_]+)$", between(manual("multipath.conf.5"), '.SH "defaults section"', '.SH "WWID generation"'), re.M)
settings = {
    "corosync.conf": corosync(),
    "dnf.conf": re.findall(r"^\.TP\n\.B ([a-z_]+)$", between(manual("dnf.conf.5"), "[MAIN] OPTIONS", ".SH TYPES OF OPTIONS"), re.M),
    "drbd.conf": drbd(),
    "exports": exports(),
    "httpd.conf": httpd(),
    "iscsid.conf": re.findall(r"^#? ?((?:node|discovery|iscsid)\.[][\w.]+) *=", (ROOT / "etc/iscsi/iscsid.conf").read_text(), re.M),
    "libvirt domain": libvirt(),
    "lvm.conf": run("sbin/lvm", "lvmconfig", "--type", "list", "--showdeprecated", "--showunsupported").split(),
    "multipath.conf": multipath,
    **systemd(),
}
print(json.dumps({file: " ".join(sorted(set(names))) for file, names in settings.items()}))
