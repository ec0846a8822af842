# A shorter lock that is still a long outage.
fault# {kind: power, machine: node1, action: reboot}
wait# 8
fault# {kind: power, machine: node1, action: off}
wait# 40
fault# {kind: power, machine: node1, action: on}
wait# 60
node1# pcs property set shutdown-lock-limit=20min
