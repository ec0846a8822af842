# The stored results that earn less today than in their own release, and why. Each must be left open with a claim that is
# worth its earlier grade. A key is a specimen's path below this folder, or a release and the script of a recorded result.

0.1.0/monday-required.code.txt: The test now tries a takeover by each node, and node3 can't start the volume.
1.0.0/backslash.code.txt: A typed line that ends in a backslash waits for the next one.
1.2.0/drbd.result.json: DRBD fails its probe outside a clone.
1.2.0/multipath.result.json: multipathd takes the disk of an active volume.
1.2.0/torn-disk.result.json: A repair doesn't bring back what a second writer has overwritten.
1.3.0/continued.storage.json.br: It is work in the torn-disk of 1.2.0.
1.3.0/colons.result.json: pvmove reads the colons in a device's name as a range of extents.

1.3.0 labs/break-startup/solution.sh: The quorum device's service starts a killed corosync again.
1.3.0 labs/break-startup/wrong/longer-wait.sh: The quorum device's service starts a killed corosync again.
1.3.0 labs/fence-levels/wrong/last-resort.sh: Every fence level is tried, and its last one leaves the server running.
