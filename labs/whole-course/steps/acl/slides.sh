# Four nodes again.
node4# pcs host auth -u hacluster -p centos node{1..4}.example.com
node4# pcs cluster node add node2.example.com --enable --start --wait
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node2.init
node4# targetcli saveconfig
node2# dnf install iscsi-initiator-utils -y
node2# echo InitiatorName=iqn.2023-02.com.example:node2.init > /etc/iscsi/initiatorname.iscsi
node2# systemctl restart iscsid
node2# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node2# iscsiadm -m node --login
# A user who only reads.
node4# adduser -s /usr/sbin/nologin rouser
node4# echo centos | passwd --stdin rouser
node4# usermod -aG haclient rouser
node4# pcs acl enable
node4# pcs acl role create read-only description="Read only access to cluster" read xpath /cib
node4# pcs acl user create rouser read-only
node4# pcs acl
