about: A DRBD pair loses its link or a node.
nodes: [node1, node2]
kernels: true
files:
  /etc/drbd.d/global_common.conf: |
    global { usage-count no; }
  /etc/drbd.d/r0.res: |
    resource r0 {
      device /dev/drbd0;
      disk /dev/vg/r0;
      meta-disk internal;
      net { protocol C; ping-timeout 20; }
      disk { c-plan-ahead 0; resync-rate 50M; }
      on node1.example.com { address 192.168.90.110:7789; }
      on node2.example.com { address 192.168.90.120:7789; }
    }
setup: |
  node1,node2$ vgcreate vg /dev/vdb; lvcreate -y -n r0 -L 32M vg; modprobe drbd; drbdadm create-md --force r0; drbdadm up r0
  !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
  node1$ drbdadm primary --force r0
  !waitfor node1 120 sleep 1; drbdadm dstate r0 | grep -q UpToDate/UpToDate
  node1$ mkfs.ext4 -q /dev/drbd0; mount /dev/drbd0 /mnt; sync
before: |
  node1,node2$ sleep 1; date '+%F %T' > /root/mark
reset: |
  !heal
  !waitfor node1 90 sleep 1; drbdadm dstate r0 | grep -q UpToDate/UpToDate
looks:
  state:
    on: node1,node2
    run: cat /proc/drbd
    read:
      state: {match: 'cs:\S+ ro:\S+ ds:\S+'}
      behind: {has: 'oos:[1-9]'}
  kernel:
    on: node1,node2
    run: journalctl -q -o cat -k --since "$(cat /root/mark)" | head -70
    read:
      ack: {has: PingAck did not arrive in time}
      failure: {has: 'conn\( Connected -> NetworkFailure \)'}
      generation: {has: new current UUID}
      resync: {match: 'Began resync as \w+|Resync done'}
      split: {has: Split-Brain detected but unresolved}
rows:
  cut-for-a-moment:
    steps: |
      !partition node1|node2
      !sleep 0.5
      !heal
      node1$ echo order >> /mnt/orders; sync /mnt/orders
      !sleep 3
  cut-while-idle:
    steps: |
      # ext4 goes on writing for a while after a mount or a change.
      !sleep 20
      node1$ sync; sleep 6; sync
      !partition node1|node2
      !sleep 26
  cut-written-and-restored:
    steps: |
      !partition node1|node2
      node1$ echo order >> /mnt/orders; sync /mnt/orders
      !sleep 12
      !heal
      !waitfor node1 60 sleep 1; drbdadm dstate r0 | grep -q UpToDate/UpToDate
      !sleep 2
  cut-and-promoted-twice:
    steps: |
      !partition node1|node2
      node1$ echo order >> /mnt/orders; sync /mnt/orders
      !waitfor node2 60 sleep 1; drbdadm dstate r0 | grep -q Unknown
      node2$ drbdadm primary r0 && mount /dev/drbd0 /mnt && echo other >> /mnt/orders; sync
      !heal
      !sleep 25
