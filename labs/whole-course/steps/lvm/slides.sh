# One cluster again.
node1-4# pcs cluster destroy --force
node4# pcs host auth -u hacluster -p centos node{1..4}.example.com
node4# pcs cluster setup ha_cluster_lab node{1..4}.example.com --enable --start --wait
node4# pcs node standby node1.example.com
node4# pcs node maintenance node3.example.com
node4# pcs property set maintenance-mode=true
node4# pcs status nodes
node4# pcs property
node4# pcs property unset maintenance-mode
node4# pcs node unmaintenance node3.example.com
node4# pcs node unstandby node1.example.com
# A quorum device.
node1-4# dnf -y --enablerepo=highavailability install corosync-qdevice
node1-4# echo 192.168.90.140 qdevice >> /etc/hosts
node4# dnf -y --enablerepo=highavailability install corosync-qnetd
node4# pcs qdevice setup model net --enable --start
node4# pcs host auth -u hacluster -p centos qdevice
node4# pcs quorum device add model net host=qdevice algorithm=ffsplit
node4# pcs quorum status
node4# pcs quorum device remove
node4# pcs qdevice destroy net
# Fencing.
node1-4# dnf -y --enablerepo=highavailability install fence-agents-all
node1# lsblk -o NAME,SIZE,TRAN,WWN
node1# pcs stonith create iscsi-shooter fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=$(ls /dev/disk/by-id/wwn-* | grep -v part | paste -sd,) meta provides=unfencing --wait
# A volume that fails over.
node1-4# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node1-4# lvm systemid
node1# parted --script /dev/sdb mklabel gpt mkpart primary 0% 100% set 1 lvm on
node1# pvcreate /dev/sdb1
node1# vgcreate --setautoactivation n vg_ha_lvm /dev/sdb1
node1# lvcreate -l 100%FREE -n lv_ha_lvm vg_ha_lvm
node1# mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm
node1# vgchange -an vg_ha_lvm
node1# vgs -o+systemid
node2-4# partprobe /dev/sdb
node2-4# lvmdevices --adddev /dev/sdb1
node1# pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group
node1# pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --group ha_lvm_group --wait
node1# pcs status
