about: Kernel parameters, a unit that needs a mount, and settings of storage tools.
nodes: [node1]
kernels: true
files:
  /etc/systemd/system/writer.service: |
    [Unit]
    RequiresMountsFor=/data/orders
    [Service]
    Type=oneshot
    RemainAfterExit=yes
    ExecStart=/bin/touch /data/written
setup: |
  node1$ mkdir /data; mkfs.ext4 -q /dev/vdb; touch /etc/fstab; cp /etc/fstab /root/fstab
reset: |
  node1$ systemctl stop writer; umount /data; rm -f /data/written; cp /root/fstab /etc/fstab; systemctl daemon-reload; systemctl reset-failed
  node1$ ip address flush to 10.77.0.0/24; sysctl net.ipv4.conf.{all,eth1}.promote_secondaries=0
looks:
  parameters: {on: node1, run: 'sysctl net.ipv4.conf.{all,default,eth1}.{promote_secondaries,rp_filter}'}
  addresses: {on: node1, run: ip -4 address show eth1, read: {left: {match: 'inet (10\.77.*)'}}}
  start: {on: node1, run: systemctl start writer}
  units: {on: node1, run: 'systemctl is-active writer; mountpoint /data; ls /data'}
  needs:
    on: node1
    run: systemctl show writer -p Requires -p After
    read: {requires: {has: 'Requires=.*data.mount'}, after: {has: 'After=.*data.mount'}}
  backup:
    on: node1
    run: grep pvmove /etc/lvm/backup/vg
    read: {author: {match: 'executing .(lvm|pvmove)'}, moving: {has: 'pvmove0 \{'}}
  # vgs runs first, and renews the backup.
  backup-is-current:
    on: node1
    run: grep -c "seqno = $(vgs --noheadings -o vg_seqno vg | tr -d ' ')$" /etc/lvm/backup/vg
  blocks: {on: node1, run: 'mkfs.xfs -N -b size=512 /dev/vdc 2>&1 | head -2', read: {said: {match: '^(?:Invalid|Minimum).*'}}}
  old-blocks: {on: node1, run: 'mkfs.xfs -N -m crc=0 -b size=512 /dev/vdc', read: {status: {status: true}, size: {match: 'data += +(bsize=\d+)'}}}
  protections: {on: node1, run: 'sysctl fs.protected_{hardlinks,symlinks,regular}'}
  foreign-file: {on: node1, run: 'echo root > /tmp/own; cat /tmp/own', read: {refused: {has: Permission denied}, content: {match: '^(?:root|student)$'}}}
  foreign-link: {on: node1, run: 'cat /tmp/link'}
  hard-link: {on: node1, run: "su student -c 'ln /etc/passwd /home/student/passwd'"}
rows:
  kernel-defaults:
    looks: [parameters]
  first-address-removed:
    steps: |
      node1$ for n in 1 2 3; do ip address add 10.77.0.$n/24 dev eth1; done; ip address del 10.77.0.1/24 dev eth1
    looks: [addresses]
  promotion-on-the-card:
    steps: |
      node1$ sysctl net.ipv4.conf.eth1.promote_secondaries=1
      node1$ for n in 1 2 3; do ip address add 10.77.0.$n/24 dev eth1; done; ip address del 10.77.0.1/24 dev eth1
    looks: [addresses]
  promotion-on-all:
    steps: |
      node1$ sysctl net.ipv4.conf.all.promote_secondaries=1
      node1$ for n in 1 2 3; do ip address add 10.77.0.$n/24 dev eth1; done; ip address del 10.77.0.1/24 dev eth1
    looks: [addresses]
  files-of-another-user:
    steps: |
      node1$ su student -c 'echo student > /tmp/own; ln -s /etc/issue.net /tmp/link'
    looks: [protections, foreign-file, foreign-link, hard-link]
  mount-in-fstab:
    steps: |
      node1$ echo '/dev/vdb /data ext4 noauto 0 0' >> /etc/fstab; systemctl daemon-reload
    looks: [start, units, needs]
  mount-fails:
    steps: |
      node1$ echo '/dev/vdb /data xfs noauto 0 0' >> /etc/fstab; systemctl daemon-reload
    looks: [start, units]
  mount-stopped:
    steps: |
      node1$ echo '/dev/vdb /data ext4 noauto 0 0' >> /etc/fstab; systemctl daemon-reload; systemctl start writer; systemctl stop data.mount
    looks: [units]
  mount-unknown:
    looks: [start, units, needs]
  xfs-small-blocks:
    looks: [blocks, old-blocks]
  move-in-background:
    steps: |
      node1$ vgcreate -y vg /dev/vdc /dev/vdb; lvcreate -y -n www -L 16M vg /dev/vdc; pvmove -b -i 1 /dev/vdc
      !sleep 25
    looks: [backup, backup-is-current]
    fresh: true
