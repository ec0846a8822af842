# The user may use sudo on node3 only.
node1-4# useradd -G haclient cluster-monitor; echo cluster-monitor:readworld | chpasswd
node1# pcs acl role create ro read xpath /cib
node1# pcs acl user create cluster-monitor ro
node1# pcs acl enable
node3# usermod -aG wheel cluster-monitor
