fault# {kind: process, machine: node2, name: corosync, action: kill}
wait# 2
fault# {kind: link, from: node2, to: node4, cut: true}
wait# 25
fault# {kind: heal}
wait# 90
node1# pcs cluster stop --all
node1# sbd -d /dev/sdb -1 10 -4 20 create
node1# pcs cluster start --all --wait=200
