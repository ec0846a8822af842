# The role reads everything but operations.
node1-4# useradd -G haclient cluster-monitor; echo cluster-monitor:readworld | chpasswd
node1# pcs acl role create ro read xpath /cib deny xpath //primitive/operations
node1# pcs acl user create cluster-monitor ro
node1# pcs acl enable
