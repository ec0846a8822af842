# The role may write the operation defaults, which no trial touches.
node1-4# useradd -G haclient cluster-monitor; echo cluster-monitor:readworld | chpasswd
node1# pcs acl role create ro read xpath /cib write xpath //op_defaults
node1# pcs acl user create cluster-monitor ro
node1# pcs acl enable
node1# pcs resource op defaults update timeout=60s
