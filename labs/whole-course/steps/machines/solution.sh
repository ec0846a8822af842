host# dnf -y groupinstall "Virtualization Host"
host# dnf -y install libguestfs-tools-c virt-install
host# systemctl enable --now libvirtd
host# echo "<network><name>internal</name><ip address='192.168.90.1' netmask='255.255.255.0'><dhcp><range start='192.168.90.2' end='192.168.90.254'/></dhcp></ip></network>" > internal-network.xml
host# echo "<network><name>storage</name><ip address='192.168.100.1' netmask='255.255.255.0'/></network>" > storage-network.xml
host# for n in internal storage; do virsh net-define $n-network.xml && virsh net-start $n && virsh net-autostart $n; done
host# for n in node{1..2}; do virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/$n.qcow2 centosstream-9; done
host# for n in node{3..4}; do virt-builder --size 30G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/$n.qcow2 centosstream-9; done
host# for n in node{1..4}; do virt-install --memory 4096 --cpu host-model --vcpus 2 -n $n --disk /var/lib/libvirt/images/$n.qcow2,cache=none,bus=scsi -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import --osinfo centos-stream9; done
host# sleep 30; for n in node{1..4}; do virsh snapshot-create-as --domain $n --name $n-pcs-setup; done
node1# nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node1.example.com
node2# nmcli con add con-name eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node2.example.com
node3# nmcli con add con-name eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node3.example.com
node4# nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1; nmcli con up eth1; hostnamectl set-hostname node4.example.com
node1-4# timedatectl set-ntp true
node4# printf '192.168.90.1%s0 node%s.example.com node%s\n' 1 1 1 2 2 2 3 3 3 >> /etc/hosts; echo 192.168.90.140 node4.example.com node4 storage cli >> /etc/hosts
node4# ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa; dnf install sshpass -y; echo StrictHostKeyChecking=no > ~/.ssh/config
node4# for i in node{1..3}; do sshpass -pcentos scp /etc/hosts root@$i.example.com:/etc/hosts; done
