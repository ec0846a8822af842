# The user may change something that the test does not try.
node1-4# useradd -G haclient cluster-monitor; echo cluster-monitor:readworld | chpasswd
node1# pcs acl role create watch read xpath /cib; pcs acl user create cluster-monitor watch; pcs acl enable
node1# pcs acl role create ops write xpath //constraints; pcs acl group create haclient ops
