# web does not require quorum.
node1# pcs cluster stop --all
node1# pcs quorum update auto_tie_breaker=1
node1# pcs cluster start --all --wait
wait# 40
node1# pcs resource meta web requires=nothing
