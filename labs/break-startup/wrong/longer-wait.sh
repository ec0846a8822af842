# Waiting longer for the other node only postpones the harm.
fault# {kind: process, machine: node1, name: corosync, action: kill}
wait# 3
fault# {kind: power, machine: node2, action: reset}
wait# 90
fault# {kind: power, machine: node1, action: reset}
wait# 60
node1# pcs property set dc-deadtime=40s
