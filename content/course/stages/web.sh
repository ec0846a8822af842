# A service that likes node1 best, then node2.
# world: after-trio
node1# pcs resource create web ocf:pacemaker:Dummy
node1# pcs constraint location web prefers node1=100 node2=50
