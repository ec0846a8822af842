# node3 leaves the cluster to become the new array.
node1# pcs constraint remove location-kvm-node3-100; pcs cluster node remove node3
node1# pcs stonith update kvm pcmk_host_list=node1,node2 pcmk_delay_base='node1:5s;node2:0s'
node3-4# iscsiadm -m node --logout; iscsiadm -m node -o delete
node3# dnf -y install targetcli; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
node3# mkdir /var/lib/iscsi_disks; targetcli backstores/fileio create new /var/lib/iscsi_disks/new.img 3G; targetcli iscsi/ create iqn.2023-02.com.example:new
node3# targetcli iscsi/iqn.2023-02.com.example:new/tpg1/luns create /backstores/fileio/new
node3# for node in node1 node2; do targetcli iscsi/iqn.2023-02.com.example:new/tpg1/acls create iqn.2023-02.com.example:$node.init; done; targetcli saveconfig
# Only the website's LUN remains on the old array, so that the listings are short.
node1-2# for disk in sdc sdd; do echo 1 > /sys/block/$disk/device/delete; done
node4# targetcli backstores/fileio delete sdc; targetcli backstores/fileio delete sdd; targetcli saveconfig
