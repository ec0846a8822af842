# A guest at its first boot: no host name, no connection profile, and a DHCP request that nobody answers. Booting from a copy of the image
# keeps the earlier boot out of its journal.
start:
  - on: node1
    run: echo localhost > /etc/hostname; nmcli con delete lab; systemctl disable pcsd; systemctl set-default graphical.target; sync
  - on: kvmhost
    run: virsh destroy node1; cd /var/lib/libvirt/images; cp node1.qcow2 new; mv new node1.qcow2; virsh start node1; sleep 180
  - on: node1
    run: nmcli -w 0 con up "Wired connection 1"
