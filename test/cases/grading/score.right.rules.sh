# The scores are given by rules on the node's name.
node1# pcs resource create A ocf:heartbeat:Dummy meta priority=5; pcs resource create B ocf:heartbeat:Dummy meta priority=50
node1# pcs constraint location A rule score=100 '#uname' eq node1.example.com
node1# pcs constraint location A rule score=10 '#uname' eq node2.example.com
node1# pcs constraint location B rule score=1000 '#uname' eq node2.example.com
node1# pcs constraint colocation add B with A
node1# pcs resource meta A resource-stickiness=500; pcs resource meta B resource-stickiness=500
