node2# pcs host auth node1.example.com node2.example.com -u hacluster -p redhat
node2# pcs cluster setup two-node node1.example.com node2.example.com --enable
node2# pcs cluster start --all
