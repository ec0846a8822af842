# B only prefers the node of A.
node1# pcs resource create A ocf:heartbeat:Dummy meta priority=5; pcs resource create B ocf:heartbeat:Dummy meta priority=50
node1# pcs constraint location A prefers node1.example.com=100 node2.example.com=10; pcs constraint location B prefers node2.example.com=1000
node1# pcs constraint colocation add B with A 100000
node1# pcs resource defaults update resource-stickiness=500
