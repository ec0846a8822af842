node1# pcs cluster destroy --all --force
node4# pcs cluster destroy --all --force; pcs cluster setup ha_cluster_lab node{1..4}.example.com --enable --start --wait && pcs node standby node1.example.com
node4# pcs property set maintenance-mode=true; pcs node maintenance node3.example.com
node4# pcs property unset maintenance-mode && pcs node unmaintenance node3.example.com && pcs node unstandby node1.example.com
node1-4# dnf -y --enablerepo=highavailability install corosync-qdevice corosync-qnetd; echo 192.168.90.140 qdevice >> /etc/hosts
node4# pcs qdevice setup model net --enable --start; pcs host auth -u hacluster -p centos qdevice
node4# pcs quorum device add model net host=qdevice algorithm=ffsplit
node4# pcs quorum device remove; pcs qdevice destroy net
node1-4# dnf install --enablerepo=highavailability fence-agents-all -y
node1# pcs stonith create iscsi-shooter fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=$(ls /dev/disk/by-id/wwn-* | grep -v part | paste -sd,) meta provides=unfencing --wait
node1-4# sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf
node1# parted --script /dev/sdb mklabel gpt mkpart primary 0% 100% set 1 lvm on; pvcreate /dev/sdb1; vgcreate vg_ha_lvm /dev/sdb1
node1# lvcreate -l 100%FREE -n lv_ha_lvm vg_ha_lvm; mkfs.xfs /dev/vg_ha_lvm/lv_ha_lvm; vgchange vg_ha_lvm -an
node2-4# partprobe /dev/sdb && lvmdevices --adddev /dev/sdb1
node1# pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group
node1# pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs --group ha_lvm_group --wait
