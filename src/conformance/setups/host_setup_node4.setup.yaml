# A guest at its first boot: no host name, no connection profile, and a DHCP request that nobody answers. Booting from a copy of the image
# keeps the earlier boot out of its journal.
start:
  - on: node4
    run: echo localhost > /etc/hostname; nmcli con delete lab; systemctl disable pcsd; systemctl set-default graphical.target; sync
  - on: kvmhost
    run: virsh destroy node4; cd /var/lib/libvirt/images; cp node4.qcow2 new; mv new node4.qcow2; virsh start node4; sleep 180
  - on: node4
    run: nmcli -w 0 con up "Wired connection 1"
