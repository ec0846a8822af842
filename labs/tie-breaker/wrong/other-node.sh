# node2 breaks the tie. It is on node1's side in the exam, but doesn't have the lowest ID.
node1# sed -i 's/provider: corosync_votequorum/&\n    auto_tie_breaker: 1\n    auto_tie_breaker_node: 2/' /etc/corosync/corosync.conf
node1# pcs cluster sync; pcs cluster stop --all; pcs cluster start --all --wait=120
