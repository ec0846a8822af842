# The cluster
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com
node1# pcs cluster setup {{name}} node{1..3}.example.com totem token={{token}} quorum wait_for_all=1 --enable --start --wait=90

# Fencing
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'dnf -y --enablerepo=highavailability install fence-agents-virsh'; done
node1# pcs stonith create fence-node1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1 pcmk_delay_base=10s
node1# pcs stonith create fence-others fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node2.example.com:node2;node3.example.com:node3'

# The disks
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'dnf -y install iscsi-initiator-utils device-mapper-multipath'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'echo InitiatorName=iqn.2023-05.com.example:{{name}}-$(hostname -s) > /etc/iscsi/initiatorname.iscsi'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'iscsiadm -m discovery -t sendtargets -p 192.168.10.99 --login'; done
# Precaution: begins the file with the distribution's defaults.
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'mpathconf --enable'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'printf "multipaths {\n multipath {\n  wwid %s\n  alias webdisk\n }\n multipath {\n  wwid %s\n  alias sharedisk\n }\n}\n" $(/usr/lib/udev/scsi_id -g -u /dev/sdb) $(/usr/lib/udev/scsi_id -g -u /dev/sdc) >> /etc/multipath.conf'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'systemctl enable --now multipathd'; done

# The web service
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'dnf -y install httpd'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'firewall-cmd --permanent --add-service=http'; done
# Precaution: opens the port now, and not only after the restart.
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'firewall-cmd --reload'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'printf "<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n" > /etc/httpd/conf.d/status.conf'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done
node1# vgcreate --setautoactivation n vg_{{name}} /dev/mapper/webdisk
node1# lvcreate -L {{size}}M -n web vg_{{name}}
node1# mkfs.xfs /dev/vg_{{name}}/web
node1# mount /dev/vg_{{name}}/web /mnt
node1# echo 'Welcome to {{name}}' > /mnt/index.html
node1# chcon -R --reference=/var/www/html /mnt
# Precaution: the cluster may choose another node for the mount.
node1# umount /mnt
# Precaution: from here on, only the cluster may activate the volume.
node1# vgchange -an vg_{{name}}
node1# pcs resource create volume ocf:heartbeat:LVM-activate vgname=vg_{{name}} vg_access_mode=system_id --group {{name}}-web
node1# pcs constraint location {{name}}-web prefers {{home}}.example.com=100
node1# pcs constraint location {{name}}-web avoids node3.example.com
node1# pcs resource create files ocf:heartbeat:Filesystem device=/dev/vg_{{name}}/web directory=/var/www/html fstype=xfs --group {{name}}-web
node1# pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.{{vip}} cidr_netmask=24 --group {{name}}-web
node1# pcs resource create server ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group {{name}}-web

# The shared file system
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'dnf -y --enablerepo=resilientstorage install dlm lvm2-lockd gfs2-utils'; done
node1# pcs property set no-quorum-policy=freeze
node1# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group locking
node1# pcs resource create lockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group locking
node1# pcs resource clone locking meta interleave=true --wait=60
node1# vgcreate --shared vg_shared /dev/mapper/sharedisk
node1# lvcreate --activate sy -l 100%FREE -n {{share}} vg_shared
node1# mkfs.gfs2 -O -j4 -p lock_dlm -t {{name}}:{{share}} /dev/vg_shared/{{share}}
node1# pcs resource create shared-volume ocf:heartbeat:LVM-activate vgname=vg_shared lvname={{share}} activation_mode=shared vg_access_mode=lvmlockd --group locking
node1# pcs resource create shared-files ocf:heartbeat:Filesystem device=/dev/vg_shared/{{share}} directory=/srv/{{share}} fstype=gfs2 op monitor interval=10s on-fail=fence --group locking --wait=60

# Logs and alerts
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'sed -i "s#logfile: /.*#logfile: /var/log/cluster/{{name}}.log#" /etc/corosync/corosync.conf'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'echo PCMK_logfile=/var/log/pacemaker/{{name}}.log >> /etc/sysconfig/pacemaker'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'touch /var/log/{{name}}-alerts.log'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'chown hacluster:haclient /var/log/{{name}}-alerts.log'; done
node1# pcs alert create id=to-file path=/var/lib/pacemaker/alert_file.sh
node1# pcs alert recipient add to-file value=/var/log/{{name}}-alerts.log
