# node4 has no snapshot.
host# dnf -y groupinstall "Virtualization Host"
host# dnf -y install libguestfs-tools-c virt-install
host# systemctl enable --now libvirtd
host# echo "<network><name>internal</name><ip address='192.168.90.1' netmask='255.255.255.0'><dhcp><range start='192.168.90.2' end='192.168.90.99'/></dhcp></ip></network>" > internal-network.xml
host# virsh net-define internal-network.xml
host# virsh net-start internal
host# virsh net-autostart internal
host# for n in node{1..3}; do virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/$n.qcow2 centosstream-9; done
host# virt-builder --size 30G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/node4.qcow2 centosstream-9
host# for n in node{1..4}; do virt-install --memory 4096 --cpu host-model --vcpus 2 -n $n --disk /var/lib/libvirt/images/$n.qcow2,cache=none,bus=scsi -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import --osinfo centos-stream9; done
host# sleep 30
host# for n in node{1..3}; do virsh snapshot-create-as --domain $n --name $n-pcs-setup; done
node1# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.110/24 ipv4.never-default yes
node1# hostnamectl set-hostname node1.example.com
node2# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.120/24 ipv4.never-default yes
node2# hostnamectl set-hostname node2.example.com
node3# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.130/24 ipv4.never-default yes
node3# hostnamectl set-hostname node3.example.com
node4# nmcli con add con-name eth1 type ethernet ifname eth1 ipv4.method manual ipv4.addresses 192.168.90.140/24 ipv4.never-default yes
node4# hostnamectl set-hostname node4.example.com
node1-4# for i in 1 2 3 4; do echo 192.168.90.1${i}0 node$i.example.com node$i; done >> /etc/hosts
