# Bridge: the slides use all four nodes again, so node2 joins and gets the disks.
node4# pcs host auth -u hacluster -p centos node{1..4}.example.com; pcs cluster node add node2.example.com --enable --start --wait=60
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node2.init; targetcli saveconfig
node2# dnf install iscsi-initiator-utils -y; echo InitiatorName=iqn.2023-02.com.example:$(hostname -s).init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid; iscsiadm -m discovery -t sendtargets -p 192.168.90.140; iscsiadm -m node --login
node4# adduser -s /usr/sbin/nologin rouser; echo centos | passwd --stdin rouser; usermod -aG haclient rouser
node4# pcs acl enable; pcs acl role create read-only description="Read only access to cluster" read xpath /cib; pcs acl user create rouser read-only
