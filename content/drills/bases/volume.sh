# A volume group that one node at a time owns.
nodes# sed -i 's/^.*system_id_source = .*/\tsystem_id_source = "uname"/' /etc/lvm/lvm.conf
a# vgcreate --setautoactivation n {{vg}} {{disk}} && lvcreate -l 100%FREE -n {{lv}} {{vg}} && mkfs.xfs {{device}}
a# mount {{device}} /mnt && echo {{record}} > /mnt/records.txt && umount /mnt && vgchange -an {{vg}}
others# lvmdevices --adddev {{disk}}
a# pcs -f /tmp/cib.xml resource create {{lvm}} ocf:heartbeat:LVM-activate vgname={{vg}} vg_access_mode=system_id --group {{group}}
a# pcs -f /tmp/cib.xml resource create {{fs}} ocf:heartbeat:Filesystem device={{device}} directory={{directory}} fstype=xfs --group {{group}}
