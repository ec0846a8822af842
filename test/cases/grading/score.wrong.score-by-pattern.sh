# A pattern gives both resources a further score.
node1# pcs resource create A ocf:pacemaker:Dummy meta priority=5
node1# pcs resource create B ocf:pacemaker:Dummy meta priority=50
node1# pcs constraint location A prefers node1.example.com=100 node2.example.com=10
node1# pcs constraint location B prefers node2.example.com=1000
node1# pcs constraint colocation add B with A
node1# pcs resource defaults update resource-stickiness=500
node1# pcs constraint location 'regexp%^[AB]$' prefers node3.example.com=7
