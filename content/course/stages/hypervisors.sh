# Two nodes with fencing and libvirt. node1 runs the guest shop from node4's iSCSI disk, outside the cluster.
# world: after-auth
host# virsh destroy node3; virsh undefine node3
node4# dnf -y install targetcli; systemctl enable --now target; firewall-cmd --permanent --add-service=iscsi-target; firewall-cmd --reload
node4# mkdir /var/lib/luns; targetcli backstores/fileio create shop /var/lib/luns/shop.img 10G write_back=false; targetcli iscsi/ create iqn.2023-02.com.example:guests
node4# targetcli iscsi/iqn.2023-02.com.example:guests/tpg1/luns create /backstores/fileio/shop
node4# for n in node1 node2; do targetcli iscsi/iqn.2023-02.com.example:guests/tpg1/acls create iqn.2023-02.com.example:$n; done; targetcli saveconfig
node1-2# dnf -y install iscsi-initiator-utils qemu-kvm libvirt virt-install guestfs-tools sshpass; systemctl enable --now libvirtd
node1-2# echo InitiatorName=iqn.2023-02.com.example:$(hostname -s) > /etc/iscsi/initiatorname.iscsi; iscsiadm -m discovery -t sendtargets -p 192.168.90.140 --login; sleep 3
node1# pcs cluster setup pair node1 node2 --enable --start --wait=120
node1# pcs stonith create fence fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_list=node1,node2 pcmk_delay_base='node1:5s;node2:0s'
node1# pcs resource defaults update resource-stickiness=100
node1# printf '[connection]\nid=eth0\ntype=ethernet\ninterface-name=eth0\n[ipv4]\nmethod=manual\naddress1=192.168.90.210/24\n' > eth0.nmconnection; chmod 600 eth0.nmconnection; echo 'The shop is open.' > index.html
node1# virt-builder centosstream-9 --format qcow2 -o /root/shop-backup.qcow2 --install httpd --run-command 'systemctl enable httpd' --upload index.html:/var/www/html/index.html --upload eth0.nmconnection:/etc/NetworkManager/system-connections/eth0.nmconnection && rm -f index.html eth0.nmconnection
node1# qemu-img convert -O raw /root/shop-backup.qcow2 /dev/sdb
node1# virt-install --import --name shop --memory 1024 --osinfo centos-stream9 --disk /dev/sdb,cache=none --network type=direct,source=eth1,source_mode=bridge --noautoconsole && virsh autostart shop && sleep 15
