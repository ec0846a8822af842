# Clear the nodes.
node1-4# pcs cluster destroy --force
node1-4# dnf -y remove httpd
node1-4# rm -f /var/www/html/index.html
node1-4# firewall-cmd --permanent --remove-service=http
node1-4# firewall-cmd --reload
node1# sg_persist --out --register-ignore --param-sark=1 /dev/sdb
node1# sg_persist --out --clear --param-rk=1 /dev/sdb
# Six disks and a snapshot.
node4# for d in sd{e..g}; do targetcli backstores/fileio create $d /var/lib/iscsi_disks/$d.img 1G; done
node4# for d in sd{e..g}; do targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns create /backstores/fileio/$d; done
node4# targetcli saveconfig
node1-4# iscsiadm -m session --rescan
host# for n in node{1..4}; do virsh snapshot-create-as $n before-services; done
# The cluster.
node1# pcs host auth -u hacluster -p centos node{1..4}.example.com
node1# pcs cluster setup ha_cluster_lab node{1..3}.example.com --start --enable --wait
node1# pcs resource defaults update resource-stickiness=100
node1# pcs property config --all
# A quorum device.
node1-3# dnf -y --enablerepo=highavailability install corosync-qdevice
node4# dnf -y --enablerepo=highavailability install corosync-qnetd
node4# pcs qdevice setup model net --enable --start
node1# pcs quorum device add model net host=node4.example.com algorithm=lms
node1# pcs quorum status
node1# pcs quorum device remove
node4# pcs qdevice destroy net
# Scores, groups and tags.
node1# pcs property set stonith-enabled=false
node1# pcs resource create dummy1 ocf:pacemaker:Dummy
node1# pcs resource create res1 ocf:pacemaker:Dummy --group grp1
node1# pcs resource create res2 ocf:pacemaker:Dummy --future group grp1
node1# pcs constraint location dummy1 prefers node3.example.com=200
node1# pcs constraint location grp1 prefers node1.example.com=-INFINITY
node1# crm_resource --wait
node1# crm_simulate -sL
node1# pcs tag create dummy-tag-resources dummy1 grp1
node1# pcs resource disable dummy-tag-resources --wait
node1# pcs status resources
node1# pcs tag delete dummy-tag-resources
node1# pcs resource delete dummy1
node1# pcs resource delete grp1
node1# pcs property set stonith-enabled=true
