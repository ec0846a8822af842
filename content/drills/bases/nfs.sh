nodes# dnf -y install nfs-utils; firewall-cmd --permanent --add-service=nfs; firewall-cmd --reload
client# dnf -y install nfs-utils
a# pcs -f /tmp/cib.xml resource create {{server}} ocf:heartbeat:nfsserver nfs_shared_infodir={{directory}}/nfsinfo --group {{group}}
a# pcs -f /tmp/cib.xml resource create {{export}} ocf:heartbeat:exportfs clientspec={{public}}.0/24 options=rw,sync,no_root_squash directory={{directory}} fsid=0 --group {{group}}
