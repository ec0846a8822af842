# A partition without quorum keeps its resources.
node1# pcs cluster stop --all
node1# pcs quorum update auto_tie_breaker=1
node1# pcs cluster start --all --wait
wait# 40
node1# pcs property set no-quorum-policy=freeze
