fault# {kind: process, machine: node1, resource: website, action: kill}
wait# 20
fault# {kind: process, machine: node2, resource: website, action: kill}
wait# 40
node1# pcs resource meta website migration-threshold=3 --wait
