# The user cannot read the status.
node1-4# useradd -G haclient cluster-monitor; echo cluster-monitor:readworld | chpasswd
node1# pcs acl role create watch read xpath /cib/configuration; pcs acl user create cluster-monitor watch; pcs acl enable
