# Each of the two sites would run app on its first node.
# world: booth
node1# pcs constraint location app prefers node1.example.com=100
node3# pcs constraint location app prefers node3.example.com=100
