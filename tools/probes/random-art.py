"""Records ssh-keygen's pictures of made-up keys, and keeps each that shows a new symbol."""
import base64
import json
import subprocess

HEADER = b"\0\0\0\x0bssh-ed25519\0\0\0\x20"
keys = ["ssh-ed25519 " + base64.b64encode(HEADER + number.to_bytes(32, "big")).decode() for number in range(500)]
lines = subprocess.check_output(["ssh-keygen", "-lvf", "-"], input="\n".join(keys), text=True).splitlines(True)

pictures = {}
for at, key in enumerate(keys):
    picture = "".join(lines[12 * at + 1 : 12 * at + 12])
    if set(picture) - set("".join(pictures.values())):
        pictures[key] = picture
print(json.dumps({"source": "OpenSSH 9.2, by tools/probes/random-art.py", "pictures": pictures}))
