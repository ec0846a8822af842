about: What two peers of DRBD 8.4 compare when they connect.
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
      net { ping-timeout 50; socket-check-timeout 3; NET }
      disk { c-plan-ahead 0; resync-rate 50M; DISK }
      on node1.example.com { address 192.168.90.110:7789; }
      on node2.example.com { address 192.168.90.120:7789; }
    }
  /root/with: |
    sed "s/NET/$1/; s/DISK/$2/" /root/good > /etc/drbd.d/r0.res
setup: |
  node1,node2$ sh /root/with; vgcreate vg /dev/vdb; lvcreate -y -n r0 -L 8M vg; modprobe drbd; drbdadm create-md --force r0; drbdadm up r0
  !waitfor node1 90 sleep 1; drbdadm cstate r0 | grep -q Connected
  node1$ drbdadm primary --force r0
  !waitfor node1 120 sleep 1; drbdadm dstate r0 | grep -q UpToDate/UpToDate
  node1$ drbdadm secondary r0
  node1,node2$ drbdadm down r0; dmesg -C
  real: node1,node2$ dd if=/dev/vg/r0 of=/root/image bs=1M
reset: |
  # Peers that keep failing to authenticate refuse to go down, unless they are cut off first.
  !partition node1|node2
  node1,node2$ drbdadm disconnect --force all; drbdadm down all; drbdadm down all; sh /root/with; dd if=/root/image of=/dev/vg/r0 bs=1M conv=fsync; dmesg -C
  !heal
# A row that brings the resource up itself is looked at as it is.
after: |
  node1,node2$ test -e /dev/drbd0 || drbdadm up all
  real: !waitfor node1 15 sleep 0.5; ! grep -q cs:WF /proc/drbd
  !sleep 3
looks:
  state:
    on: node1,node2
    run: 'grep cs: /proc/drbd'
    read:
      connected: {match: 'cs:Connected ro:\S+ ds:\S+'}
      alone: {has: 'cs:StandAlone'}
  kernel:
    on: node1,node2
    run: dmesg -t | grep -vE 'thread|receiver|Terminating|bit|UUID|helper|Method|Feature|crossed|capacity|BIO|Attaching|Unconnected' | tail -12
    read:
      reason: {match: 'incompatible .*|Different .*|Authentication of peer failed.*|The peer.s disk size is too small|Unrelated data|Split-Brain detected.*'}
  size: {on: node1, run: cat /sys/block/drbd0/size}
rows:
  same-algorithms:
    steps: |
      node1,node2$ sh /root/with 'verify-alg sha256; csums-alg sha1; data-integrity-alg crc32c; cram-hmac-alg sha1; shared-secret one;'
  protocol-differs:
    steps: |
      node1$ sh /root/with 'protocol A;'
  verify-alg-differs:
    steps: |
      node1$ sh /root/with 'verify-alg sha256;'
      node2$ sh /root/with 'verify-alg crc32c;'
  verify-alg-on-one:
    steps: |
      node1$ sh /root/with 'verify-alg sha256;'
  csums-alg-differs:
    steps: |
      node1$ sh /root/with 'csums-alg sha256;'
      node2$ sh /root/with 'csums-alg crc32c;'
  csums-alg-on-one:
    steps: |
      node1$ sh /root/with 'csums-alg sha256;'
  data-integrity-alg-differs:
    steps: |
      node1$ sh /root/with 'data-integrity-alg sha256;'
      node2$ sh /root/with 'data-integrity-alg crc32c;'
  data-integrity-alg-on-one:
    steps: |
      node1$ sh /root/with 'data-integrity-alg sha256;'
  secret-differs:
    steps: |
      node1$ sh /root/with 'cram-hmac-alg sha1; shared-secret one;'
      node2$ sh /root/with 'cram-hmac-alg sha1; shared-secret two;'
  secret-differs-without-hmac:
    steps: |
      node1$ sh /root/with 'shared-secret one;'
      node2$ sh /root/with 'shared-secret two;'
  hmac-differs:
    steps: |
      node1$ sh /root/with 'cram-hmac-alg sha1; shared-secret one;'
      node2$ sh /root/with 'cram-hmac-alg sha256; shared-secret one;'
  hmac-on-one:
    steps: |
      node1$ sh /root/with 'cram-hmac-alg sha1; shared-secret one;'
  hmac-without-secret:
    steps: |
      node1,node2$ sh /root/with 'cram-hmac-alg sha1;'
  two-primaries-on-one:
    steps: |
      node1$ sh /root/with 'allow-two-primaries yes;'
  after-sb-0pri-differs:
    steps: |
      node1$ sh /root/with 'after-sb-0pri discard-zero-changes;'
  after-sb-1pri-differs:
    steps: |
      node1$ sh /root/with 'after-sb-1pri discard-secondary;'
  after-sb-2pri-differs:
    steps: |
      node1$ sh /root/with 'after-sb-2pri violently-as0p;'
  discard-local-and-remote:
    steps: |
      node1$ sh /root/with 'after-sb-0pri discard-local;'
      node2$ sh /root/with 'after-sb-0pri discard-remote;'
  discard-local-on-both:
    steps: |
      node1,node2$ sh /root/with 'after-sb-0pri discard-local;'
  tuning-differs:
    steps: |
      node1$ sh /root/with 'ping-int 20; max-buffers 8000; rr-conflict violently;' 'al-extents 1237;'
  fencing-on-one:
    steps: |
      node1$ sh /root/with '' 'fencing resource-only;'
  name-and-minor-differ:
    steps: |
      node2$ sed -i 's/resource r0/resource other/; s/drbd0/drbd1/' /etc/drbd.d/r0.res
  port-differs:
    steps: |
      node2$ sed -i 's/7789/7790/' /etc/drbd.d/r0.res
  discard-my-data-on-both:
    steps: |
      node1$ drbdadm up r0; drbdadm disconnect r0
      node2$ drbdadm up r0; drbdadm disconnect r0
      node1,node2$ drbdadm connect --discard-my-data r0
  both-outdated:
    steps: |
      node1$ drbdadm up r0; drbdadm disconnect r0
      node2$ drbdadm up r0; drbdadm disconnect r0
      node1,node2$ drbdadm outdate r0
      node1,node2$ drbdadm connect r0
  one-outdated:
    steps: |
      node1$ drbdadm up r0; drbdadm disconnect r0
      node2$ drbdadm up r0; drbdadm disconnect r0
      node2$ drbdadm outdate r0
      node1,node2$ drbdadm connect r0
  outdated-and-inconsistent:
    steps: |
      node1$ drbdadm up r0; drbdadm disconnect r0
      node2$ drbdadm up r0; drbdadm disconnect r0
      node1$ drbdadm outdate r0
      node2$ drbdadm invalidate r0
      node1,node2$ drbdadm connect r0
  both-were-primary-without-writes:
    steps: |
      node1$ drbdadm up r0; drbdadm disconnect r0
      node2$ drbdadm up r0; drbdadm disconnect r0
      node1,node2$ drbdadm primary r0; drbdadm secondary r0
      node1,node2$ drbdadm connect r0
  unrelated-data:
    steps: |
      node2$ drbdadm create-md --force r0; drbdadm up r0; drbdadm disconnect r0; drbdadm primary --force r0; drbdadm secondary r0; drbdadm connect r0
  verify-alg-adjusted-on-one:
    steps: |
      node1,node2$ drbdadm up r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ sh /root/with 'verify-alg sha256;'; drbdadm adjust r0
  verify-alg-adjusted-and-reconnected:
    steps: |
      node1,node2$ drbdadm up r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ sh /root/with 'verify-alg sha256;'; drbdadm adjust r0
      !sleep 2
      node2$ drbdadm disconnect r0; drbdadm connect r0
  csums-alg-adjusted-and-reconnected:
    steps: |
      node1,node2$ drbdadm up r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ sh /root/with 'csums-alg sha256;'; drbdadm adjust r0
      !sleep 2
      node2$ drbdadm disconnect r0; drbdadm connect r0
  data-integrity-alg-adjusted-and-reconnected:
    steps: |
      node1,node2$ drbdadm up r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ sh /root/with 'data-integrity-alg sha256;'; drbdadm adjust r0
      !sleep 2
      node2$ drbdadm disconnect r0; drbdadm connect r0
  protocol-adjusted-on-one:
    steps: |
      node1,node2$ drbdadm up r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ sh /root/with 'protocol A;'; drbdadm adjust r0
  protocol-adjusted-and-reconnected:
    steps: |
      node1,node2$ drbdadm up r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ sh /root/with 'protocol A;'; drbdadm adjust r0
      !sleep 2
      node2$ drbdadm disconnect r0; drbdadm connect r0
  secret-adjusted-on-one:
    steps: |
      node1,node2$ drbdadm up r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ sh /root/with 'cram-hmac-alg sha1; shared-secret one;'; drbdadm adjust r0
  two-primaries-adjusted-on-one:
    steps: |
      node1,node2$ drbdadm up r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ sh /root/with 'allow-two-primaries yes;'; drbdadm adjust r0
      node2$ drbdadm primary r0
      node1$ drbdadm primary r0
  new-disk-larger:
    steps: |
      node2$ lvcreate -y -n other -L 12M vg; sed -i 's,vg/r0,vg/other,' /etc/drbd.d/r0.res; drbdadm create-md --force r0
    undo: |
      node2$ drbdadm down all; lvremove -y vg/other
  new-disk-smaller:
    steps: |
      node2$ lvcreate -y -n other -L 4M vg; sed -i 's,vg/r0,vg/other,' /etc/drbd.d/r0.res; drbdadm create-md --force r0
    undo: |
      node2$ drbdadm down all; lvremove -y vg/other
  both-outdated-and-one-forced:
    steps: |
      node1$ drbdadm up r0; drbdadm disconnect r0; drbdadm outdate r0
      node2$ drbdadm up r0; drbdadm disconnect r0; drbdadm outdate r0
      node1,node2$ drbdadm connect r0
      !waitfor node1 60 sleep 1; drbdadm cstate r0 | grep -q Connected
      node1$ drbdadm primary --force r0
  both-primary-without-writes:
    steps: |
      node1$ drbdadm up r0; drbdadm disconnect r0
      node2$ drbdadm up r0; drbdadm disconnect r0
      node1,node2$ drbdadm primary r0; drbdadm connect r0
