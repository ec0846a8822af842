# Four nodes again.
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:node2.init
node4# targetcli saveconfig
node2# dnf --enablerepo=highavailability -y install iscsi-initiator-utils fence-agents-scsi
node2# echo InitiatorName=iqn.2023-02.com.example:node2.init > /etc/iscsi/initiatorname.iscsi
node2# iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login
node1# pcs stonith update iscsi-fence-device pcmk_host_list="$(echo node{1..4}.example.com)"
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster node add node2.example.com --enable --start --wait
# A user who only reads.
node1# pcs resource create web ocf:pacemaker:Dummy --wait
node1# adduser -G haclient rouser
node1# echo centos | passwd --stdin rouser
node1# pcs acl enable
node1# pcs acl role create read-only description="Read only access to cluster" read xpath /cib
node1# pcs acl user create rouser read-only
node1# pcs acl
node1# su - rouser -c 'pcs client local-auth -u rouser -p centos'
node1# su - rouser -c 'pcs status'
