- says: an isolated network internal
  replace:
    <name>internal</name>: <name>internal</name><forward/>
  fails: networks

- says: DHCP must never lease it
  replace:
    '192.168.90.99': '192.168.90.254'
  fails: vip

- says: at least 2 CPUs
  replace:
    --vcpus 2: --vcpus 1
  fails: machines

- says: 4 GiB of memory
  replace:
    '4096': '2048'
  fails: machines

- says: from the template centosstream-9
  replace:
    centosstream-9: debian-12
  fails: machines

- says: the root password centos
  append: node3# echo other | passwd --stdin root
  fails: machines

- says: they all come back when the host reboots
  append: host# virsh autostart --disable node4
  fails: machines

- says: eth1 must carry no default route
  append: node2# ip route add default via 192.168.90.1 metric 500
  fails: addresses

- says: in full and in short form
  append: node4# sed -i 's/ node2$//' /etc/hosts
  fails: names

- says: their clocks are synchronized
  append: node3# systemctl disable --now chronyd
  fails: time
