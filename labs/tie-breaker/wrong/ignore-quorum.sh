# The side without quorum keeps running its resources.
node1# pcs property set no-quorum-policy=ignore
node1# pcs cluster stop --all
node1# pcs quorum update auto_tie_breaker=1
node1# pcs cluster start --all --wait=120
