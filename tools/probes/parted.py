"""Records how parted reads and prints locations, on a sparse file of 20 GiB."""
import json
import re
import subprocess
import tempfile

ENDS = """1.5 100 100. 100m 100MB 100Mi 100MiB 100mib 1.5GiB 9000k 9000KiB 9000kiB 5000s 5000.7s 5000000B 10% 100% 101%
-1 -1s -0 -1MiB 0.5GiB 0.5 .5G 20GiB 21475MB 21476MB 22GB 41943040s -30G x +5 M 5x 5Mx"""
SECTORS = [1, 19, 20, 195, 196, 2304, 19531, 19532, 20479, 20480, 204799, 205824, 19531249, 19531250]
UNITS = ["compact", "s", "B", "kB", "MiB", "GB", "%"]

with tempfile.NamedTemporaryFile() as disk:
    disk.truncate(20 * 2**30)

    def first_partition(commands, column):
        words = ["parted", "-sm", "-a", "none", disk.name, "--", "mklabel", "msdos", *commands.split(), "print"]
        done = subprocess.run(words, capture_output=True, text=True)
        error = re.search(r"Error: (.*)", done.stderr)
        return error[1].replace(disk.name, "DISK") if error else done.stdout.splitlines()[2].split(":")[column]

    typed = [("compact", end) for end in ENDS.split()] + [(unit, end) for unit in ["MiB", "s"] for end in ["9", "9MB", "9x"]]
    ends = [[unit, end, first_partition(f"unit {unit} mkpart primary 1s {end} unit s", 2)] for unit, end in typed]
    shown = {
        sector: [first_partition(f"mkpart primary {sector}s {sector}s unit {unit}", 1) for unit in UNITS]
        for sector in SECTORS
    }
print(json.dumps({"source": "parted 3.5, by tools/probes/parted.py", "ends": ends, "units": UNITS, "shown": shown}))
