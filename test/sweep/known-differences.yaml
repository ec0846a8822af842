# A reason names its transcript in recordings/, or begins with "Not recorded" and is model-labelled.
- reason: >-
    lost-disk.txt: a cached page is still read, and the Filesystem monitor succeeds. The first write fails.
    A loop device stands in for the SCSI disk, and no LVM or database was recorded.
  cases: [practice-san:delete sdb, nfs:delete sdb, blog:delete sdb]
- reason: "keepalived.txt: both routers hold the address, and the client is served by the second."
  cases: [keepalived:freeze keepalived]
- reason: "lvmlockd.txt: the monitor succeeds, and only requests to the daemon hang. No GFS2 was mounted in the recording."
  cases: [gfs2:freeze lvmlockd]
- reason: "iscsid.jsonl: an established session still writes 50 s after iscsid was frozen or killed."
  cases:
    - practice-san:kill iscsid
    - practice-san:freeze iscsid
    - nfs:kill iscsid
    - nfs:freeze iscsid
    - blog:kill iscsid
    - blog:freeze iscsid
    - gfs2:kill iscsid
    - gfs2:freeze iscsid
    - guest:kill iscsid
    - guest:freeze iscsid
    - gfs2:kill iscsid on node4
    - gfs2:freeze iscsid on node4
- reason: "iscsid.jsonl: a LUN still writes after the file of another was removed."
  cases:
    - gfs2:remove /var/lib/iscsi_disks/sdc.img on node4
    - gfs2:remove /var/lib/iscsi_disks/sdd.img on node4
- reason: "nfs-daemons.jsonl: the monitor succeeds, and a new client of version 4.2 writes. The kernel's threads don't stop."
  cases: [nfs:freeze rpc.idmapd, nfs:freeze nfsd]
- reason: >-
    nfs-daemons.jsonl: the monitor succeeds, and a new client writes but is not remembered.
    The real kernel first waits for a timeout, which the simulator leaves out.
  cases: [nfs:kill nfsdcld]

- reason: Not recorded. Guests outlive libvirtd, and systemd starts it again.
  cases: [guest:kill libvirtd]

# Debian 12's boothd never opens its port under recordings/record.sh on Linux 7.3, and its client crashes.
- reason: Not recorded. The two sites are a majority without the arbitrator.
  cases: [booth:kill boothd on arbitrator, booth:freeze boothd on arbitrator]
- reason: Not recorded. The monitor only looks for the process. A frozen holder can't give up its ticket, so its site serves on.
  cases: [booth:freeze boothd]
- reason: Not recorded. boothd reads its configuration only when it starts. Doubtful, since the real monitor may need the file.
  cases: [booth:remove /etc/booth/booth.conf]
