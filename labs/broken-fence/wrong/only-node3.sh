# Recovers from this failure, but node1 and node2 can no longer be fenced.
node1# pcs stonith update kvm password=lighthouse pcmk_host_map=node3.example.com:node3
