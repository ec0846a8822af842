# The guest as host_setup_node4 left it.
start:
  - on: node4
    run: echo localhost > /etc/hostname; nmcli con delete lab; systemctl disable pcsd; systemctl set-default graphical.target; sync
  - on: kvmhost
    run: virsh destroy node4; cd /var/lib/libvirt/images; cp node4.qcow2 new; mv new node4.qcow2; virsh start node4; sleep 180
  - on: node4
    run: nmcli -w 0 con up "Wired connection 1"
  - on: node4
    run: |-
      hostnamectl set-hostname node4
      nmcli con add type ethernet con-name lab ifname enp1s0 ipv4.method manual ipv4.addresses 192.168.90.140/24 ipv4.gateway 192.168.90.1 ipv4.dns 192.168.90.1
      nmcli con up lab; nmcli con delete "Wired connection 1"; systemctl reset-failed
