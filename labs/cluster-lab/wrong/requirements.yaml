- says: these host names
  append: node3# hostnamectl set-hostname node3
  fails: names

- says: static addresses
  append: node3# nmcli con mod eth1 autoconnect no
  fails: cold-restart

- says: Every node must resolve all three names
  append: node3# sed -i /node2/d /etc/hosts
  fails: names

- says: log in to all three nodes with an SSH key
  append: node1# rm -f /root/.ssh/authorized_keys
  fails: keys

- says: and firewalld on them
  append: node2# systemctl disable --now firewalld
  fails: boot

- says: give hacluster the password centos
  append: node2# echo other | passwd --stdin hacluster
  fails: password

- says: Its traffic must use eth1
  from: wrong/outside-network.sh
  fails: link

- says: all of this survives a reboot
  append: node3# systemctl disable pcsd
  fails: boot
