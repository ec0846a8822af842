# A resource of the same name that serves nothing.
fault# {kind: process, machine: node1, resource: website, action: kill}
wait# 20
fault# {kind: process, machine: node2, resource: website, action: kill}
wait# 40
node1# pcs resource cleanup; sleep 15; pcs resource delete website; pcs resource create website ocf:pacemaker:Dummy --group web
wait# 30
