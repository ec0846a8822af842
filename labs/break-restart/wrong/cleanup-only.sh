# The service is back, but the design is the same.
fault# {kind: process, machine: node1, resource: website, action: kill}
wait# 20
fault# {kind: process, machine: node2, resource: website, action: kill}
wait# 40
node1# pcs resource cleanup website
