# The role reads four sections, but not the constraints.
node1-4# useradd -G haclient cluster-monitor; echo cluster-monitor:readworld | chpasswd
node1# pcs acl role create ro read xpath //resources read xpath //status read xpath //nodes read xpath //crm_config
node1# pcs acl user create cluster-monitor ro
node1# pcs acl enable
