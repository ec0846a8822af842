about: DRBD 9, without a fencing policy. Debian's kernel has only DRBD 8.4. node1 is the primary.
nodes: [node1, node2]
world: after-mirror
setup: |
  node1$ drbdadm primary r0
after: |
  !sleep 30
looks:
  state:
    on: node2
    run: drbdadm status r0
    read:
      disk: {match: '^  disk:(\w+)'}
      alone: {has: 'connection:StandAlone'}
  promote: {on: node2, run: drbdadm primary r0, read: {status: {status: true}}}
  kernel: {on: node2, run: dmesg, read: {reason: {match: 'Different .*'}}}
  blkid: {on: node2, run: 'lsblk -dnro FSTYPE,FSVER /dev/vdb', read: {type: {match: '.+'}}}
rows:
  primary-disconnects:
    steps: |
      node1$ drbdadm disconnect r0
    source: &runbook A published runbook with the results of DRBD 9.3.4.
    expected: &outdated {state/node2/disk: Outdated, promote/node2/status: 17}
  secondary-disconnects:
    steps: |
      node2$ drbdadm disconnect r0
    source: The kernel's log in issue 213 of LINBIT/linstor-server.
    expected: *outdated
  primary-disconnects-by-force:
    steps: |
      node1$ drbdadm disconnect --force r0
    source: &older Assumed to be as recorded with DRBD 8.4 and a fencing policy.
    expected: &current {state/node2/disk: UpToDate, promote/node2/status: 0}
  secondary-down-and-up:
    steps: |
      node2$ drbdadm down r0
      node1$ drbdadm disconnect r0
      node2$ drbdadm up r0
    source: *older
    expected: *outdated
  primary-down:
    steps: |
      node1$ drbdadm down r0
    source: *older
    expected: *current
  cut:
    steps: |
      !partition node1|node2
    source: The same runbook, and the kernel's log in issue 106 of LINBIT/drbd.
    expected: *current
  primary-crashes:
    steps: |
      !poweroff node1
    source: *runbook
    expected: *current
  verify-alg-differs:
    steps: |
      node2$ drbdadm disconnect r0
      node1$ drbdadm disconnect r0; drbdadm connect --verify-alg=crct10dif r0
      node2$ drbdadm connect --verify-alg=sha256 r0
    source: Issue 249 of piraeusdatastore/piraeus.
    expected:
      state/node2/alone: true
      kernel/node2/reason: Different verify-alg settings. me="sha256" peer="crct10dif"
  backing-disk:
    source: util-linux 2.38.1, run on an image with DRBD 9's metadata.
    expected: {blkid/node2/type: drbd v09}
