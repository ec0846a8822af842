# virt-install makes the disks itself: there is no system on them.
host# dnf -y groupinstall "Virtualization Host"
host# dnf -y install libguestfs-tools-c virt-install
host# systemctl enable --now libvirtd
host# echo "<network><name>internal</name><ip address='192.168.90.1' netmask='255.255.255.0'><dhcp><range start='192.168.90.2' end='192.168.90.99'/></dhcp></ip></network>" > internal-network.xml
host# virsh net-define internal-network.xml
host# virsh net-start internal
host# virsh net-autostart internal
host# for n in node{1..4}; do virt-install --memory 4096 --cpu host-passthrough --vcpus 2 -n $n --disk /var/lib/libvirt/images/$n.qcow2,size=10,bus=virtio -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import --osinfo centos-stream9; done
