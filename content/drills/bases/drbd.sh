# Each node has a copy of the file system.
nodes# dnf -y install elrepo-release; dnf -y install kmod-drbd9x drbd9x-utils; firewall-cmd --permanent --add-port=7788/tcp; firewall-cmd --reload
nodes# cat > /etc/drbd.d/{{lv}}.res <<END
resource {{lv}} {
  device /dev/drbd0; disk {{disk}}; meta-disk internal;
  on {{a}}.example.com { address {{addressA}}:7788; }
  on {{b}}.example.com { address {{addressB}}:7788; }
}
END
nodes# drbdadm create-md {{lv}} && drbdadm up {{lv}}
a# drbdadm primary --force {{lv}} && mkfs.xfs {{device}} && mount {{device}} /mnt && echo {{record}} > /mnt/records.txt && umount /mnt && drbdadm wait-sync {{lv}} && drbdadm secondary {{lv}}
nodes# drbdadm down {{lv}}
a# pcs -f /tmp/cib.xml resource create mirror ocf:linbit:drbd drbd_resource={{lv}} op monitor interval=29s role=Promoted monitor interval=31s role=Unpromoted promotable clone-max=2 notify=true
a# pcs -f /tmp/cib.xml resource create {{fs}} ocf:heartbeat:Filesystem device={{device}} directory={{directory}} fstype=xfs --group {{group}}
a# pcs -f /tmp/cib.xml constraint colocation add {{group}} with Promoted mirror-clone id=with-primary
a# pcs -f /tmp/cib.xml constraint order promote mirror-clone then start {{group}} id=promote-first
