# The role is given to a group of the user.
node1-4# groupadd oncall; useradd -G haclient,oncall cluster-monitor; echo cluster-monitor:readworld | chpasswd
node1# pcs acl role create watch read xpath /cib; pcs acl group create oncall watch; pcs property set enable-acl=yes
