# The default applies to the agent of A and B, but not to C.
node1# pcs resource create A ocf:pacemaker:Dummy meta priority=5
node1# pcs resource create B ocf:pacemaker:Dummy meta priority=50
node1# pcs constraint location A prefers node1.example.com=100 node2.example.com=10
node1# pcs constraint location B prefers node2.example.com=1000
node1# pcs constraint colocation add B with A
node1# pcs resource defaults set create meta resource-stickiness=500 rule resource ocf:pacemaker:Dummy
node1# pcs resource create C ocf:heartbeat:Dummy
