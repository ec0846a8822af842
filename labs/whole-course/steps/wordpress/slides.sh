# The old cluster.
node4# umount /mnt/vdo
node4# pcs cluster stop --all
node4# pcs cluster destroy --all --force
# What it has left behind.
node2-3# dnf -y remove mysql-server mysql
node2-3# rm -rf /etc/my.cnf.d/cluster.cnf /var/lib/mysql
node2-3# firewall-cmd --permanent --remove-service=mysql
node2-3# firewall-cmd --reload
node1-4# sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 0/' /etc/lvm/lvm.conf
# An empty disk.
node1# pvs --foreign
node1# sg_persist --in --read-keys /dev/sdb
node1# sg_persist --out --register-ignore --param-sark=1 /dev/sdb
node1# sg_persist --out --clear --param-rk=1 /dev/sdb
node1-4# lvmdevices --deldev /dev/sdb1
node1# dd if=/dev/zero of=/dev/sdb bs=1M count=64 oflag=direct
node1# wipefs -a /dev/sdb
node1-4# partprobe /dev/sdb
node1# dnf -y install sshpass
node1# test -f ~/.ssh/id_rsa || ssh-keygen -q -N '' -f ~/.ssh/id_rsa
node1# ssh-keyscan node{1..3} node{1..3}.example.com >> ~/.ssh/known_hosts
node1# for n in node{1..3}; do sshpass -p centos ssh-copy-id $n; done
