# As the slides' picture shows: sde is taken, although the web site is on it.
node2# wipefs -a /dev/sde
node2# parted --script /dev/sde mklabel gpt mkpart primary 0% 100% set 1 lvm on
node2# pvcreate /dev/sde1
