# Every command of the course's slides, in their order and as printed. reader.ts explains the notes that start with `#:`.
# Placeholders (<IP>, <ID>, <NAME>, a node's own initiator name) are filled in, and damage from the PDF's text is repaired.
# nodeX means all four nodes, except that node4 serves as the quorum device.

# ipmi
host# dnf install libvirt libvirt-devel python3-devel gcc -y
host# pip3 install virtualbmc
host# vbmcd
host# vbmc add --username centos --password centos --port 7755 --libvirt-uri qemu+ssh://root@bare/system node2
host# vbmc list

# vm-prepare
host# dnf groupinstall "Virtualization Host" -y
host# dnf install libguestfs-tools-c -y
host# virt-builder --list
host# virsh net-list
host# cat <<EOF> internal-network.xml
<network>
<name>internal</name>
<bridge name='virbr1' stp='on' delay='0'/>
<mac address='52:54:00:91:24:b8'/>
<domain name='internal'/>
<ip address="192.168.90.1" netmask="255.255.255.0">
<dhcp>
<range start="192.168.90.2" end="192.168.90.254"/>
</dhcp>
</ip>
</network>
EOF

# vm-network
host# virsh define --file internal-network.xml
host# virsh define --file storage-network.xml
host# virsh net-list

# vm-image
host# virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirtd/images/node1.qcow2 centosstream-9
host# virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirtd/images/node2.qcow2 centosstream-9
host# virt-builder --size 30G --format qcow2 --root-password password:centos -o /var/lib/libvirtd/images/node3.qcow2 centosstream-9
host# dnf install virt-install -y
host# virt-install --memory 4096 --cpu host-copy --vcpu 2 -n node1 --disk /var/lib/libvirtd/images/node1.qcow2,cache=none,bus=virtio -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import
host# virt-install --memory 4096 --cpu host-copy --vcpu 2 -n node2 --disk /var/lib/libvirtd/images/node2.qcow2,cache=none,bus=virtio -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import
host# virt-install --memory 4096 --cpu host-copy --vcpu 2 -n node3 --disk /var/lib/libvirtd/images/node3.qcow2,cache=none,bus=virtio -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import
#: keys \x1d
host# virsh console node1
#: keys \x1d
host# virsh console node2
#: keys \x1d
host# virsh console node3
host# virsh domifaddr node1
#: keys yes\r centos\r exit\r
host# ssh root@$(virsh domifaddr node1 | grep -o '192.168.122.[0-9]*')

# snapshot
host# virsh snapshot-create as --domain node1 --name node1-pcs-setup
host# virsh snapshot-create-as --domain node2 --name node2-pcs-setup
host# virsh snapshot-create-as --domain node3 --name node3-pcs-setup
host# virsh snapshot-create-as --domain node4 --name node4-pcs-setup
host# virsh snapshot-list node1
host# virsh snapshot-revert --domain node1 --snapshotname node1-pcs-setup --running
host# pwsh <<'END'
Checkpoint-VM –Name node1 –SnapshotName 'before cluster create'
END

# net
node1# nmcli con add con-name eth1 ipv4.addresses 192.168.90.110/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node1# nmcli con up eth1
node2# nmcli con add con-name eth1 ipv4.addresses 192.168.90.120/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node2# nmcli con up eth1
node3# nmcli con add con-name eth1 ipv4.addresses 192.168.90.130/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node3# nmcli con up eth1
node4# nmcli con add con-name eth1 ipv4.addresses 192.168.90.140/24 ipv4.never-default yes ipv4.method manual autoconnect yes type ethernet ifname eth1
node4# nmcli con up eth1
node1# hostnamectl set-hostname node1.example.com
node2# hostnamectl set-hostname node2.example.com
node3# hostnamectl set-hostname node3.example.com
node4# hostnamectl set-hostname node4.example.com
node1-4# timedatectl set-ntp true
#: keys :q\r
node1-4# vi /etc/chrony.conf

# ntp
node1-4# grep -Ev '^#|^$' /etc/chrony.conf

# hosts-ssh
node4# cat <<EOF>> /etc/hosts
192.168.90.110 node1.example.com node1
192.168.90.120 node2.example.com node2
192.168.90.130 node3.example.com node3
192.168.90.140 node4.example.com node4 storage cli
EOF
#: keys \x03
node4# ssh-keygen -t rsa -N" ~/.ssh/id_rsa
node4# dnf install sshpass -y
node4# cat <<EOF> ~/.ssh/config
StrictHostKeyChecking=no
EOF
node4# for i in node{1..4} ; do sshpass -pcentos ssh root@$i 'dnf update -y' ; done
node4# for i in node{1..4} ; do sshpass -pcentos scp /etc/hosts root@$i.example.com:/etc/hosts ; done
node4# for i in node{1..4}; do sshpass -p centos ssh root@$i 'dnf --enablerepo=highavailability -y install pacemaker pcs'; done
#: keys \r \r \r \r
node4# for i in node{1..4}; do sshpass -p centos ssh root@$i 'dnf install firewalld && systemctl enable --now firewalld'; done
node4# for i in {1..4}; do sshpass -p centos ssh root@node${i} 'firewall-cmd --addservice=high-availability && firewall-cmd --runtime-to-permanent'; done
node4# for i in {1..4}; do sshpass -p centos ssh root@node$i 'echo centos | passwd --stdin hacluster && systemctl enable --now pcsd.service'; done
node4# ping node1 -c3
node4# ping node2 -c3
node4# ping node3 -c3

# first-cluster
node4# pcs host auth -u hacluster -p centos node1.example.com node2.example.com
node4# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com
node4# pcs cluster start --all
node4# pcs cluster enable --all
node4# pcs cluster status
node4# pcs status corosync
node4# pcs cluster stop --all
#: keys y\r
node4# pcs cluster destroy --all
#: finds nothing
node4# ss -npltu | grep -i corosync

# add-vm
host# virt-builder --size 30G --format qcow2 -o --root-password password:centos /var/lib/libvirtd/images/node4.qcow2 centosstream-8
host# virt-install --memory 4096 --vcpu 2 -n node4 \
--disk /var/lib/libvirtd/images/node4.qcow2,cache=none,bus=virtio \
-w network=default,model=virtio -w network=internal,model=virtio \
--graphics none --autostart --noautoconsole --import
host# pcs cluster auth -u hacluster -p centos node4
host# pcs cluster node add node4 --start --enable
host# pcs cluster start node4
host# pcs cluster enable node4

# node-add
node4# systemctl start --enable pcsd.service
node4# echo centos | passwd --stdin hacluster
node4# pcs host auth -u hacluster -p centos node3.example.com
node4# pcs cluster node add node3.example.com --enable --start
node4# pcs cluster status
node4# pcs status corosync
node4# corosync-cfgtools -s

# node-remove
node4# pcs cluster stop node3.example.com
node4# pcs cluster node disable node3.example.com
node4# pcs cluster node delete node3.example.com
node4# pcs cluster status

# iscsi-server
node4# dnf install targetcli -y
node4# systemctl enable --now target
node4# firewall-cmd --add-service=iscsi-target
node4# dnf install iscsi-initiator-utils -y
node4# mkdir -p /var/lib/iscsi_disks
node4# targetcli backstores/fileio create sdb /var/lib/iscsi_disks/sdb.img 2G
node4# targetcli backstores/fileio create sdc /var/lib/iscsi_disks/sdc.img 2G
node4# targetcli backstores/fileio create sdd /var/lib/iscsi_disks/sdd.img 2G
node4# targetcli iscsi/ create iqn.2023-02.com.example:blocks
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sdb/
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sdc/
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sdd/

# iscsi-acl
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node1.init
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node2.init
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node3.init
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/ create iqn.2023-02.com.example:node4.init

# iscsi-chap
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node1.init set auth userid=username
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node1.init set auth password=password
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node2.init set auth userid=username
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node2.init set auth password=password
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node3.init set auth userid=username
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node3.init set auth password=password
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node4.init set auth userid=username
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls/iqn.2023-02.com.example:node4.init set auth password=password

# iscsid-error
node4# systemctl stop iscsid.service
node4# systemctl stop iscsid.socket
node4# targetcli saveconfig

# iscsi-client
node1-4# dnf install iscsi-initiator-utils -y
node1-4# cat <<EOF> /etc/iscsi/initiatorname.iscsi
InitiatorName=iqn.2023-02.com.example:$(hostname -s).init
EOF
#: edit
node1-4# printf 'node.session.auth.%s\n' 'authmethod = CHAP' 'username = username' 'password = password' >> /etc/iscsi/iscsid.conf
node1-4# systemctl restart iscsi iscsid
node1-4# iscsiadm -m discovery -t sendtargets -p 192.168.90.140
node1-4# iscsiadm -m node --login
node1-4# iscsiadm -m session --debug 3
node1-4# iscsiadm -m session --rescan

# ha-firewall
node1-4# dnf --enablerepo=highavailability -y install pacemaker pcs
node1-4# firewall-cmd --add-service=high-availability --permanent
node1-4# firewall-cmd --reload

# ha-rebuild
node4# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com node4.example.com --enable --start
node4# pcs cluster start --all
node4# pcs cluster enable --all
node4# pcs cluster status
node4# pcs status corosync
node4# corosync-cfgtools -s

# fencing
node4# for i in {1..4}; do sshpass -p centos ssh root@node${i} dnf --enablerepo=highavailability -y install fence-agents-scsi; done
node1-4# dnf --enablerepo=highavailability -y install fence-agents-scsi
node1-4# ls /dev/disk/by-id
node4# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="node1.example.com node2.example.com node3.example.com node4.example.com" devices=$(ls /dev/disk/by-id/wwn-* | head -1) meta provides=unfencing
node1-4# pcs stonith config scsi-shooter
node1-4# pcs status

# fence-recover
node4# pcs status
node4# pcs stonith fence node2.example.com
node4# pcs cluster status
node4# pcs cluster start node2.example.com
node4# reboot
node4# pcs stonith delete scsi-shooter
node4# corosync-cfgtool -s
node4# pcs cluster sync
node4# corosync-cmapctl | grep members
#: finds nothing
node1-4# journalctl -b | grep -i error
node1-4# journalctl -b -u corosync.service -p err -p warning
#: keys \x03
node1-4# journalctl -u pcsd.service -perr -fl

# acl
node4# adduser -s /usr/sbin/nologin rouser
node4# echo centos | passwd --stdin rouser
node4# usermod -aG haclient rouser
node4# pcs acl enable
node4# pcs acl role create read-only description="Read only access to cluster" read xpath /cib
node4# pcs acl user create rouser read-only
node4# pcs acl
node4# pcs acl

# alert
node1-4# install --mode=0755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh
node4# touch /var/log/pcmk_alert_file.log
node4# chown hacluster:haclient /var/log/pcmk_alert_file.log
node4# chmod 600 /var/log/pcmk_alert_file.log
node4# pcs alert create id=alert_file description="Log events to a file." path=/var/lib/pacemaker/alert_file.sh
node4# pcs alert recipient add alert_file id=my-alert_logfile value=/var/log/pcmk_alert_file.log
node4# pcs alert

# client
node4# pcs client local-auth -u rouser -p centos

# cluster
node4# pcs node maintenance
node4# pcs node standby
node4# pcs node unstandby
node4# pcs node unmaintenance
node4# pcs node utilization

# cluster-cmd
node4# pcs cluster status
node4# pcs cluster config
node4# pcs cluster auth
node4# pcs cluster enable
node4# pcs cluster start

# config
node4# pcs config
node4# pcs config checkpoint
node4# pcs config backup
#: keys \x03
node4# pcs config restore

# constraint
node4# pcs constraint
node4# pcs constraint location lvm_ha_mount prefers node1=100
node4# pcs constraint config --full
node4# pcs constraint delete location-lvm_ha_mount-node1.example.com-100

# dr
node4# pcs host auth -uhacluster -phacluster node1.example.com node2.example.com node3.example.com node4.example.com
node4# pcs cluster setup node1.example.com node2.example.com node3.example.com node4.example.com
node4# pcs cluster setup DRsite node3.example.com node4.example.com --start
node4# pcs dr set-recovery-site node3.example.com
node4# pcs dr config
node4# pcs dr status

# host
node4# pcs host
node4# pcs node
node4# pcs cluster
node4# pcs host auth -u hacluster -p centos node10.example.com

# node-cmd
node4# pcs cluster status
node4# pcs node standby node1.example.com
node4# pcs cluster status

# property
node4# pcs property
node4# pcs property set maintenance-mode=true
node4# pcs node maintenance node3.example.com
node4# pcs property

# qdevice
node4# pcs qdevice status net --full
node1-4# dnf --enablerepo=ha install corosync-qdevice
node4# dnf --enablerepo=ha install pcs corosync-qnetd
node4# yum install pcs corosync-qnetd
node4# systemctl enable --now pcsd.service
node4# pcs qdevice setup model net --enable --start
node4# pcs qdevice status net --full
node4# firewall-cmd --permanent --add-service=high-availability
node4# pcs cluster auth qdevice
node4# pcs quorum config
node4# pcs quorum status
node4# pcs quorum device add model net host=qdevice algorithm=ffsplit
node4# pcs quorum config
node4# pcs quorum status
node4# pcs quorum device status
node4# pcs qdevice status net --full
node4# pcs qdevice start net
node4# pcs qdeivce stop net
node4# pcs qdevice enable net
node4# pcs qdevice disable net
node4# pcs qdevice kill net
node4# pcs quorum device update model algorithm=lms
node4# pcs quorum device remove
node4# pcs quorum device status
node4# pcs qdevice destroy net

# quorum
node4# pcs quorum status

# resource
node1-4# ls /usr/share/resource-agents/ocft/configs
node1-4# ls /usr/lib/ocf/resource.d/heartbeat

# stonith-class
node4# pcs stonith list

# status
node4# pcs status
node4# pcs resource status
node4# pcs status nodes

# stonith
node4# pcs stonith list
node4# dnf search fence-agents-all
node4# dnf install fence-agents-ipmilan
node4# pcs stonith describe fence_ipmilan
node4# pcs stonith create ipmi-fence-node1 fence_ipmilan pcmk_host_list="node1" ipaddr="10.0.0.1" login="xxx" passwd="xxx" lanplus=1 power_wait=4
node4# pcs -f stonith_cfg stonith
node4# pcs -f stonith_cfg property set stonith-enabled=true
node4# pcs -f stonith_cfg property
node4# pcs cluster stop node2
node4# stonith_admin --reboot node2

# lvm
node1# dnf search --enablerepo=highavailability fence-agents-all
node1# dnf install --enablerepo=highavailability fence-agents-all -y
node1# blkid
node1# ls -l /dev/disk/by-id/
node1# pcs stonith create iscsi-shooter fence_scsi pcmk_host_list="node1.example.com node2.example.com node3.example.com node4.example.com" devices=/dev/disk/by-id/wwn-0x60014058281596f38cd407f9bc066898 meta provides=unfencing
#: edit
node1-4# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node1-4# grep system_id_source /etc/lvm/lvm.conf
node1# parted --script /dev/sdb "mklabel gpt"
node1# parted --script /dev/sdb "mkpart primary 0% 100%"
node1# parted --script /dev/sdb "set 1 lvm on"
node1-4# dnf --enablerepo=highavailability,resilientstorage -y install lvm2-lockd gfs2-utils dlm fence-agents-scsi -y
node1-4# systemctl enable --now lvmlockd dlm
node1# pvcreate /dev/sdb1
node1# vgcreate vg_ha_lvm /dev/sdb1
node1# vgcreate --shared --locktype dlm vg_ha_lvm /dev/sdb1
#: edit
node1# sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf
node1# vgs -o+systemid
node1# lvcreate -l 100%FREE -n lv_ha_lvm vg_ha_lvm
node4# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm
node1# vgchange vg_ha_lvm -an
node1# vgchange --systemid $(uname -n) vg_ha_lvm
node1# lvm pvscan --cache --activate ay
node1# pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=lvmlockd activation_mode=shared --group ha_lvm_group
node1# pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group
node1# pcs resource create lvm_ha_mount FileSystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --group ha_lvm_group
node1# pcs status
#: look
node1# pcs status

# nfs
node2# systemctl stop firewalld
node2# firewall-cmd --add-service={nfs3,mountd,rpc-bind,nfs}
node2# firewall-cmd --runtime-to-permanent
node2# parted --script /dev/sdc "mklabel msdos"
node2# parted --script /dev/sdc "mkpart primary 0% 100%"
node2# parted --script /dev/sdc "set 1 lvm on"
node2# lvcreate -l 100%FREE -n lv_nfs vg_nfs
node2# pvcreate /dev/sdc1
node2# vgcreate vg_nfs /dev/sdc1
node2# vgs -o+systemid
node2# mkfs.xfs /dev/vg_nfs/lv_nfs
node2# vgchange vg_nfs -an
node2# vgchange --systemid $(uname -n) vg_nfs
node2# lvm pvscan --cache --activate ay
node2# mkdir -p /nfs-share
node2# ncs resource create nfs_share_iscsi Filesystem de
node2# pcs resource create nfs_share_iscsi Filesystem device=/dev/vg_nfs/lv_nfs directory=/nfs-share fstype=xfs --group nfs_iscsi_group
node2# pcs resource
node2# mount | grep /nfs-share
node2# pcs resource create nfs_daemon nfsserver nfs_shared_infodir=/nfs-share/nfs_iscsi nfs_no_notify=true --group nfs_iscsi_group
node2# pcs resource create nfs_vip IPaddr2 ip=192.168.90.250 nic=eth1 cidr_netmask=24 --group nfs_iscsi_group
node2# pcs resource create nfs_notify nfsnotify source_host=192.168.90.250 --group nfs_iscsi_group
node2# mkdir -p /nfs_share02
node2# mkdir -p /nfs_root
node2# pcs resource create nfs_root exportfs clientspec=192.168.90.0/255.255.255.0 options=rw,sync,no_root_squash directory=/nfs_root/ fsid=0 --group nfs_iscsi_group
node2# pcs resource create nfs_share02 ocf:heartbeat:exportfs clientspec=192.168.90.0/255.255.255.0 options=rw,sync,no_root_squash directory=/nfs_share02 fsid=1 --group nfs_iscsi_group
node3# showmount -e
node3# mkdir -p /mnt/test_nfs
node3# mount 192.168.100.250:/nfs_share03 /mnt
#: look
node3# pcs status

# apache-prep
node2# lvcreate -l 100%FREE -n lv_httpd vg_httpd
node3# firewall-cmd --add-service={http,https} --permanent
node3# firewall-cmd --runtime-to-permanent
node3# ls /dev/misc/
node3# systemctl status dlm
node3# parted --script /dev/sdd "mklabel msdos"
node3# parted --script /dev/sdd "mkpart primary 0% 100%"
node3# parted --script /dev/sdd "set 1 lvm on"
node1-4# dnf --enablerepo=highavailability,resilientstorage -y install lvm2-lockd gfs2-utils dlm
node1-4# systemctl enable --now lvmlockd dlm
node2# pvcreate /dev/sdd1
node2# vgcreate vg_httpd /dev/sdd1
node2# vgcreate --shared --locktype dlm vg_httpd /dev/sdd1
node2# vgs -o+systemid
node2# systemctl status lvmlockd

# apache
node3# cat<<EOF>/etc/httpd/conf.d/server-status.conf
<Location /server-status>
SetHandler server-status
Require local
</Location>
EOF
node3# mkdir -p /mnt/html
node3# mount /dev/vg_httpd/lv_httpd /mnt/html
node3# echo "Hello Hate Pacemaker World" > /mnt/html/index.html && umount /mnt/html/
node3# pcs resource create httpd_fs ocf:heartbeat:Filesystem device=/dev/vg_httpd/lv_httpd directory=/var/www/html fstype=xfs --group ha_httpd
node2# pcs resource create httpd_vip ocf:heartbeat:IPaddr2 ip=192.168.90.210 cidr_netmask=24 --group ha_httpd
node2# pcs resource create website ocf:heartbeat:apache configfile=/etc/httpd/conf/httpd.conf statusurl=http://127.0.0.1/server-status --group ha_httpd
node2# curl http://192.168.90.210/index.html
#: look
node2# curl http://192.168.90.210/index.html
#: look
node2# pcs status

# gfs2
node4# targetcli backstores/fileio create sde /var/lib/iscsi_disks/sde_disk.img 2G
node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/luns/ create /backstores/fileio/sde/
node4# iscsiadm -m session --rescan
node4# parted --script /dev/sde "mklabel gpt"
node4# parted --script /dev/sde "mkpart primary 0% 100%"
node4# parted --script /dev/sde "set 1 lvm on"
node4# pvcreate /dev/sde1
node4# vgcreate --shared --locktype dlm --vg_gfs2 /dev/sde1
node4# vgchange --lock-start vg_gfs2
node4# lvcreate -l 100%FREE -n lv_gfs2 vg_gfs2
#: keys y\r
node4# mkfs.gfs2 -j4 -p lock_dlm -t ha_cluster_lab:gfs2disk /dev/vg_gfs2/lv_gfs2

# dlm
node4# dnf --enablerepo=highavailability,resilientstorage -y install gfs2-utils dlm lvm2-lockd
node4# systemctl enable --now lvmlockd dlm
#: edit
node4# sed -i 's/^.*use_lvmlockd = .*/use_lvmlockd = 1/' /etc/lvm/lvm.conf
node4# pcs property set no-quorum-policy=freeze
node4# lsmod | grep dlm
node4# modprobe -r dlm
node4# modprobe dlm
node4# ls -l /dev/misc/dlm-*
node4# dracut -f
node4# pcs resource create dlm ocf:pacemaker:controld op monitor interval=30s on-fail=fence --group gfs2_locking
node4# pcs resource clone gfs2_locking interleave=true
node4# pcs resource create lvmlockd-gfs2 ocf:heartbeat:lvmlockd op monitor interval=30s on-fail=fence --group gfs2_locking
node4# pcs resource create gfs2_lv ocf:heartbeat:LVM-activate lvname=lv_gfs2 vgname=vg_gfs2 activation_mode=shared vg_access_mode=lvmlockd --group gfs2_vg
node4# pcs resource clone gfs2_vg interleave=true
node4# pcs constraint order start gfs2_locking-clone then gfs2_vg-clone
node4# pcs constraint colocation add shared_vg-clone with locking-clone
node4# pcs resource create gfs2_fs ocf:heartbeat:Filesystem device="/dev/vg_gfs2/lv_gfs2" directory="/gfs2-share" fstype="gfs2" options=noatime op monitor interval=10s on-fail=fence --group gfs2_vg
#: look
node4# pcs status

# split
node4# corosync-quorumtool | grep Flags
node4# pcs quorum update auto_tie_breaker=1 auto_tie_breaker=1 last_man_standing=1 last_man_standing_window=10000(10sec) wait_for_all=1
#: keys \x18
node4# nano /etc/corosync/corosync.conf
#: edit
node4# sed -i 's/wait_for_all: 1/wait_for_all: 0\n    two_node: 1/' /etc/corosync/corosync.conf
node4# pcs cluster sync
node4# pcs cluster reload Corosync
#: keys q
node4# man 5 votequorum

# pgsql
node4# dnf install

# restarted
#: look
node4# pcs status
#: look
node4# pcs status
#: look
node4# pcs status
#: look
node4# pcs status
#: look
node4# pcs status
