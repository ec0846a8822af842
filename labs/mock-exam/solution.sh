# One line for each part of the exam. Leaving a line out is proved with a restart, so more lines would make the proof slow.
node1# pcs host auth -u hacluster -p centos node{1..3}.example.com && \
  pcs cluster setup {{name}} node{1..3}.example.com totem token={{token}} quorum wait_for_all=1 --enable --start --wait=90
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'dnf -y --enablerepo=highavailability install fence-agents-virsh'; done && \
  pcs stonith create fence-node1 fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1.example.com:node1 pcmk_delay_base=10s && \
  pcs stonith create fence-others fence_virsh ip=192.168.122.1 username=root password=centos 'pcmk_host_map=node2.example.com:node2;node3.example.com:node3'
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'dnf -y install iscsi-initiator-utils device-mapper-multipath; \
  echo InitiatorName=iqn.2023-05.com.example:{{name}}-$(hostname -s) > /etc/iscsi/initiatorname.iscsi; \
  iscsiadm -m discovery -t sendtargets -p 192.168.10.99 --login; mpathconf --enable; \
  printf "multipaths {\n multipath {\n  wwid %s\n  alias webdisk\n }\n multipath {\n  wwid %s\n  alias sharedisk\n }\n}\n" \
  $(/usr/lib/udev/scsi_id -g -u /dev/sdb) $(/usr/lib/udev/scsi_id -g -u /dev/sdc) >> /etc/multipath.conf; systemctl enable --now multipathd'; done
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'dnf -y install httpd; firewall-cmd --permanent --add-service=http; firewall-cmd --reload; \
  printf "<Location /server-status>\nSetHandler server-status\nRequire local\n</Location>\n" > /etc/httpd/conf.d/status.conf; \
  sed -i "s/^.*system_id_source = .*/system_id_source = \"uname\"/" /etc/lvm/lvm.conf'; done && \
  vgcreate --setautoactivation n vg_{{name}} /dev/mapper/webdisk && lvcreate -L {{size}}M -n web vg_{{name}} && mkfs.xfs /dev/vg_{{name}}/web && \
  mount /dev/vg_{{name}}/web /mnt && echo 'Welcome to {{name}}' > /mnt/index.html && chcon -R --reference=/var/www/html /mnt && umount /mnt && vgchange -an vg_{{name}} && \
  pcs resource create volume ocf:heartbeat:LVM-activate vgname=vg_{{name}} vg_access_mode=system_id --group {{name}}-web && \
  pcs constraint location {{name}}-web prefers {{home}}.example.com=100 && pcs constraint location {{name}}-web avoids node3.example.com && \
  pcs resource create files ocf:heartbeat:Filesystem device=/dev/vg_{{name}}/web directory=/var/www/html fstype=xfs --group {{name}}-web && \
  pcs resource create address ocf:heartbeat:IPaddr2 ip=192.168.90.{{vip}} cidr_netmask=24 --group {{name}}-web && \
  pcs resource create server ocf:heartbeat:apache statusurl=http://127.0.0.1/server-status --group {{name}}-web
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'dnf -y --enablerepo=resilientstorage install dlm lvm2-lockd gfs2-utils'; done && \
  pcs property set no-quorum-policy=freeze && \
  pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group locking && \
  pcs resource create lockd ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group locking && \
  pcs resource clone locking meta interleave=true --wait=60 && \
  vgcreate --shared vg_shared /dev/mapper/sharedisk && lvcreate --activate sy -l 100%FREE -n {{share}} vg_shared && \
  mkfs.gfs2 -O -j4 -p lock_dlm -t {{name}}:{{share}} /dev/vg_shared/{{share}} && \
  pcs resource create shared-volume ocf:heartbeat:LVM-activate vgname=vg_shared lvname={{share}} activation_mode=shared vg_access_mode=lvmlockd --group locking && \
  pcs resource create shared-files ocf:heartbeat:Filesystem device=/dev/vg_shared/{{share}} directory=/srv/{{share}} fstype=gfs2 op monitor interval=10s on-fail=fence --group locking --wait=60
node1# for n in node1 node2 node3; do sshpass -p centos ssh -o StrictHostKeyChecking=no $n 'sed -i "s#logfile: /.*#logfile: /var/log/cluster/{{name}}.log#" /etc/corosync/corosync.conf; \
  echo PCMK_logfile=/var/log/pacemaker/{{name}}.log >> /etc/sysconfig/pacemaker; \
  install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh; \
  touch /var/log/{{name}}-alerts.log; chown hacluster:haclient /var/log/{{name}}-alerts.log'; done && \
  pcs alert create id=to-file path=/var/lib/pacemaker/alert_file.sh && pcs alert recipient add to-file value=/var/log/{{name}}-alerts.log
