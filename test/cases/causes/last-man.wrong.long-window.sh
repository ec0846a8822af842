# The idea: a long window is safer.
node1# corosync-quorumtool
node1# pcs status resources
node1# pcs cluster stop --all
node1# pcs quorum update last_man_standing=1 last_man_standing_window=120000 auto_tie_breaker=1 wait_for_all=1
node1# pcs cluster start --all --wait=120
wait# 20
