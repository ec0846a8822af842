about: The peers of DRBD 8.4 part, in order or not, with each fencing policy. node1 is the primary.
nodes: [node1, node2]
kernels: true
files:
  /etc/drbd.d/global_common.conf: |
    global { usage-count no; }
  /root/good: |
    resource r0 {
      device /dev/drbd0;
      disk /dev/vg/r0;
      meta-disk internal;
      net { ping-int 4; ping-timeout 30; timeout 35; connect-int 4; }
      disk { c-plan-ahead 0; resync-rate 50M; fencing POLICY; }
      handlers { fence-peer "exit STATUS"; }
      on node1.example.com { address 192.168.90.110:7789; }
      on node2.example.com { address 192.168.90.120:7789; }
    }
  /root/with: |
    sed "s/POLICY/$1/; s/STATUS/$2/" /root/good > /etc/drbd.d/r0.res; drbdadm adjust r0; dmesg -C
setup: |
  node1,node2$ vgcreate vg /dev/vdb; lvcreate -y -n r0 -L 8M vg; modprobe drbd; sh /root/with dont-care 1; drbdadm create-md --force r0; drbdadm up r0
  !waitfor node1 90 sleep 1; drbdadm cstate r0 | grep -q Connected
  node1$ drbdadm primary --force r0
  !waitfor node1 120 sleep 1; drbdadm dstate r0 | grep -q UpToDate/UpToDate
  real: node1$ drbdadm secondary r0
  real: node1,node2$ drbdadm down r0; dd if=/dev/vg/r0 of=/root/image bs=1M; sync
  real: node1,node2$ drbdadm up r0
  real: !waitfor node1 90 sleep 1; drbdadm cstate r0 | grep -q Connected
  real: node1$ drbdadm primary r0
reset: |
  node1,node2$ drbdadm resume-io r0; drbdadm disconnect --force r0; drbdadm down r0; vgchange -ay vg; dd if=/root/image of=/dev/vg/r0 bs=1M conv=fsync
  !heal
  node1,node2$ modprobe drbd; sh /root/with dont-care 1; sync
  !waitfor node1 90 sleep 1; drbdadm cstate r0 | grep -q Connected
  node1$ drbdadm primary r0
after: |
  !sleep 2
looks:
  first: &state
    on: node1
    run: 'grep cs: /proc/drbd'
    read:
      state: {match: 'cs:\S+ ro:\S+ ds:\S+|cs:Unconfigured'}
      suspended: {has: ' s[-a-z]{5}$'}
  second: {<<: *state, on: node2}
  handler:
    on: node1
    run: dmesg -t | grep -E 'fence-peer|new current|->'
    read:
      called: {has: 'helper command: /sbin/drbdadm fence-peer'}
      generation: {has: new current UUID}
  promote:
    on: node2
    run: drbdadm primary r0
    read: &answer
      status: {status: true}
      reason: {match: '\(-?\d+\) .*'}
  promoted: {<<: *state, on: node2}
  force: {on: node2, run: drbdadm primary --force r0, read: *answer}
  forced: {<<: *state, on: node2}
rows:
  primary-disconnects-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node1$ drbdadm disconnect r0
  primary-disconnects-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      node1$ drbdadm disconnect r0
  primary-disconnects-stonith-fails:
    steps: |
      node1,node2$ sh /root/with resource-and-stonith 1
      node1$ drbdadm disconnect r0
  secondary-disconnects-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node2$ drbdadm disconnect r0
  secondary-disconnects-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      node2$ drbdadm disconnect r0
  primary-disconnects-by-force-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node1$ drbdadm disconnect --force r0
  primary-disconnects-by-force-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      node1$ drbdadm disconnect --force r0
  secondary-down-and-up-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node2$ drbdadm down r0
      node1$ drbdadm disconnect r0
      node2$ drbdadm up r0
  secondary-down-and-up-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      node2$ drbdadm down r0
      node1$ drbdadm disconnect r0
      node2$ drbdadm up r0
  primary-down-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node1$ drbdadm down r0
  primary-down-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      node1$ drbdadm down r0
  primary-down-fenced:
    steps: |
      node1,node2$ sh /root/with resource-only 4
      node1$ drbdadm down r0
  demoted-and-disconnected-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node1$ drbdadm secondary r0; drbdadm disconnect r0
  demoted-and-disconnected-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      node1$ drbdadm secondary r0; drbdadm disconnect r0
  both-down-and-one-up-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node1$ drbdadm down r0
      node2$ drbdadm down r0; drbdadm up r0
  both-down-and-one-up-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      node1$ drbdadm down r0
      node2$ drbdadm down r0; drbdadm up r0
  both-down-and-one-up-peer-unreachable:
    steps: |
      node1,node2$ sh /root/with resource-only 5
      node1$ drbdadm down r0
      node2$ drbdadm down r0; drbdadm up r0
  both-down-and-one-up-fenced:
    steps: |
      node1,node2$ sh /root/with resource-only 4
      node1$ drbdadm down r0
      node2$ drbdadm down r0; drbdadm up r0
  secondary-detaches-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node2$ drbdadm detach r0
  primary-detaches-and-disconnects-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node1$ drbdadm detach r0; drbdadm disconnect r0
  cut-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      !partition node1|node2
      !sleep 10
  cut-fenced:
    steps: |
      node1,node2$ sh /root/with resource-only 4
      !partition node1|node2
      !sleep 10
  cut-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      !partition node1|node2
      !sleep 10
  cut-peer-unreachable:
    steps: |
      node1,node2$ sh /root/with resource-only 5
      !partition node1|node2
      !sleep 10
  cut-peer-is-primary:
    steps: |
      node1,node2$ sh /root/with resource-only 6
      !partition node1|node2
      !sleep 10
  cut-stonith:
    steps: |
      node1,node2$ sh /root/with resource-and-stonith 7
      !partition node1|node2
      !sleep 10
  cut-stonith-fails:
    steps: |
      node1,node2$ sh /root/with resource-and-stonith 1
      !partition node1|node2
      !sleep 10
  cut-stonith-unreachable:
    steps: |
      node1,node2$ sh /root/with resource-and-stonith 5
      !partition node1|node2
      !sleep 10
  secondary-crashes-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      !poweroff node2
      !sleep 10
    looks: [first, handler]
    undo: "!boot node2"
  primary-crashes-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      !poweroff node1
      !sleep 10
    looks: [second, promote, promoted, force, forced]
    undo: "!boot node1"
  primary-crashes-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      !poweroff node1
      !sleep 10
    looks: [second, promote, promoted, force, forced]
    undo: "!boot node1"
  primary-crashes-and-returns-alone-unfenced:
    steps: |
      node1,node2$ sh /root/with dont-care 1
      node1$ sync
      !poweroff node1
      !sleep 10
      node2$ drbdadm disconnect r0
      !boot node1
      node1$ vgchange -ay vg; modprobe drbd; drbdadm up r0
    looks: [first, second]
  primary-crashes-and-returns-alone-fence-fails:
    steps: |
      node1,node2$ sh /root/with resource-only 1
      node1$ sync
      !poweroff node1
      !sleep 10
      node2$ drbdadm disconnect r0
      !boot node1
      node1$ vgchange -ay vg; modprobe drbd; drbdadm up r0
    looks: [first, second]
