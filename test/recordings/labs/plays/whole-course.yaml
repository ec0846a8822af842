kernels: true
nodes: [node1, node2, node3, node4]
stretch: {from: whole-course--lvm--slides, to: whole-course--mysql, world: san}
# The slides remove these two again.
checkAfter:
  - node4# pcs quorum status
  - node3# cat /mnt/test_nfs/note
recovery: 90
faults:
  - node3# echo kept > /ha_sdc/note; sync
  - node4# echo kept > /mnt/vdo/note
  - power-off node3
  - repair
show:
  - vgs --noheadings -o vg_name,systemid
  - findmnt -rnt xfs,nfs4,gfs2 -o TARGET,FSTYPE | grep -E '^/(home/|ha_|nfs-|mnt/|var/www|gfs2-)'
  - for disk in /dev/sdb /dev/sdc /dev/sdd /dev/sde /dev/sdf /dev/sdg; do test -e $disk && sg_persist -n -i -k $disk | grep -E '^ +0x' | sort -u | wc -l; done | xargs -r echo keys
  - exportfs | xargs -rn2
  - findmnt /mnt/vdo > /dev/null && echo NFS answers > /mnt/vdo/probe && cat /mnt/vdo/probe
  - curl -sm 20 192.168.90.210 192.168.90.254 | grep Hello
  - dlm_tool ls | grep -E '^(name|members)' | sort
  - ss -ltn | grep -o '[0-9.*]*:3306 ' && mysql -Ne 'select "MySQL answers"'
  - grep -s . /ha_sdc/note /mnt/vdo/note /mnt/test_nfs/note /gfs2-share/note
differedAtFirst: true
caveat: The slides on GFS2 order the earlier volumes after the lock managers. Without that order, the real node3 couldn't take two volumes back after its boot, and the simulated one fails for only one of them.
standIns:
  - name: earlier steps
    note: The real nodes begin with the target's three disks and no cluster, in place of the steps before LVM. The simulator plays those too.
  - name: longer timeouts
    note: Four nodes with all these services share two processors, so the token, the requests of pcs and the agents' operations get more time.
    setup: |
      cd /usr/lib/ocf/resource.d
      sed -i -E '/<action /s/(timeout="[0-9]+)/\10/' heartbeat/{LVM-activate,Filesystem,IPaddr2,nfsserver,exportfs,nfsnotify,apache,lvmlockd} pacemaker/controld
    replace:
      (pcs cluster setup .*) (--enable --start --wait)$: $1 totem token=10000 $2=600
      pcs (cluster (start|stop) --all|quorum device (add|remove)): $& --request-timeout=600
      op monitor interval=\d+s(?= on-fail): $& timeout=200s
  - name: one PID file
    note: Debian's Apache has one PID file, so a probe of the second site stops the first one, which the cluster starts again. No checkpoint shows that.
  - name: qnetd
    note: qnetd runs as root, without the certificates that Debian creates.
    setup: |
      rm -rf /etc/corosync/qnetd/nssdb
      install -D -m 644 <(printf '[Service]\nUser=root\n') /etc/systemd/system/corosync-qnetd.service.d/root.conf
  # The stand-ins for iSCSI and the disks' names, for two more disks.
  - setup: |
      n=4; for disk in f g; do
        echo "ENV{ID_PATH}==\"ip-192.168.90.140:*-lun-$((n++))\", SUBSYSTEM==\"block\", SYMLINK+=\"lun/sd$disk%n\""
      done > /etc/udev/rules.d/more-luns.rules
    replace:
      /dev/(sd[fg]): /dev/lun/$1
      targetcli backstores/fileio create \S+ (\S+/(?:web|shared)\.img) (\dG): truncate -s $2 $1 && $&
      partprobe \S+(?= &&): $& && udevadm settle
