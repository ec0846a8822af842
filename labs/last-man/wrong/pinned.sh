# Both options are set, but web may run only on node1.
node1# pcs constraint location web avoids node2.example.com node3.example.com node4.example.com
node1# pcs cluster stop --all; pcs quorum update last_man_standing=1 auto_tie_breaker=1; pcs cluster start --all --wait=120
