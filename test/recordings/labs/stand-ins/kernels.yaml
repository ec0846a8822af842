# Stand-ins for real kernels. ../README.md explains the fields.

- only: kernels
  when: \bpcs host auth\b
  setup: systemctl start pcsd

- name: iSCSI
  note: >-
    Debian's units and defaults are made to log in at boot as those of CentOS do. The disks' files are created beforehand to keep them sparse,
    and a session waits 30 s for an answer. One `targetcli` runs all the commands of the start.
  only: kernels
  when: \biscsiadm\b
  setup: |
    mkdir /var/lib/iscsi_disks; truncate -s 2G /var/lib/iscsi_disks/{sdb,sdc,sdd,sde,data,nfs,gfs2,more}.img
    sed -i 's/^node.startup = .*/node.startup = automatic/; s/noop_out_timeout = .*/noop_out_timeout = 30/' /etc/iscsi/iscsid.conf
    ln -s /lib/systemd/system/{iscsid,open-iscsi}.service /etc/systemd/system/sysinit.target.wants
  replace:
    '^(node4# systemctl enable --now target\n)([\s\S]*)': "$1{ targetcli() { echo $$*; }\n$2; echo exit; } | targetcli"
    systemctl enable (--now )?target$: ln -s /lib/systemd/system/rtslib-fb-targetctl.service /etc/systemd/system/multi-user.target.wants
    '^iscsiadm -m discovery .*': systemctl start iscsid; $&
    (?<=^node\d# echo InitiatorName=\S+:)node\d: $${HOSTNAME%%.*}
    '^node\d# iscsiadm -m (discovery .*--login|session --rescan)$': $&; udevadm settle

- name: disk names
  note: A LUN is named by its path, because `sdX` doesn't follow the LUNs' order.
  only: kernels
  when: ^world# san$
  setup: |
    n=0; for disk in b c d e; do
      echo "ENV{ID_PATH}==\"ip-192.168.90.140:*-lun-$((n++))\", SUBSYSTEM==\"block\", SYMLINK+=\"lun/sd$disk%n\""
    done > /etc/udev/rules.d/luns.rules
  replace:
    /dev/(sd[b-e]): /dev/lun/$1
    /sys/block/\$disk/: /sys/block/$$(basename $$(realpath /dev/lun/$$disk))/
    \b(partprobe \S+|set 1 lvm on)$: $&; udevadm settle

- name: LVM
  note: LVM uses a devices file, as it does on CentOS. Debian has `lvmdevices` only as a subcommand of `lvm`.
  only: kernels
  when: \bvgcreate\b
  setup: sed -i 's/# use_devicesfile = 0/use_devicesfile = 1/' /etc/lvm/lvm.conf
  replace:
    \blvmdevices\b: lvm $&

- name: NFS
  note: The socket of rpcbind is enabled, as it is on CentOS. The agents get longer timeouts, since a monitor took over 20 s on these slow nodes.
  only: kernels
  when: \bnfsserver\b
  setup: rm /etc/systemd/system/rpcbind.socket; ln -s /lib/systemd/system/rpcbind.socket /etc/systemd/system/sockets.target.wants; systemctl daemon-reload; systemctl start rpcbind.socket
  replace:
    '( (?:nfsserver|exportfs) .*) (--group )': $1 op start timeout=180 stop timeout=180 monitor interval=60 timeout=180 $2

- name: multipath
  note: >-
    The storage network is the power controller's. A file stands in for `mpathconf`, and turns off ALUA, for which the kernel has no handler.
  only: kernels
  labs: [multipath]
  setup: |
    printf '%s\n' 'defaults {' 'user_friendly_names yes' 'find_multipaths yes' '}' 'devices {' 'device {' 'vendor LIO-ORG' 'product .*' 'hardware_handler 0' 'prio const' 'detect_prio no' '}' '}' > /root/multipath.conf
  replace:
    '^(host# .*virsh attach-interface|node\d# nmcli con add) .*': ''
    192\.168\.100\.: 10.0.0.
    mpathconf --enable --with_multipathd y: cp multipath.conf /etc; systemctl enable --now multipathd

- name: DRBD 8.4
  note: >-
    The kernel's DRBD 8.4 stands in for DRBD 9, with longer timeouts and a faster resync. It is promoted
    before a mount. The disk is cut to 400 MiB, and the unit `drbd` is never enabled.
  only: kernels
  when: \bdrbdadm\b
  setup: |
    echo 'global { usage-count no; } common { net { timeout 150; ping-int 16; connect-int 16; ping-timeout 50; } disk { size 400M; c-plan-ahead 0; resync-rate 200M; } }' > /etc/drbd.d/global_common.conf
  replace:
    '^host# .*virsh attach-disk .*': ''
    disk /dev/sdb;: disk /dev/vdb;
    drbdadm wait-sync \w+: until grep -q UpToDate/UpToDate /proc/drbd; do sleep 3; done
    '# (mount /dev/drbd0 .*; umount \S+)$': '# drbdadm primary r0; $1; drbdadm secondary r0'
    drbdadm cstate r0: $& | sed s/WFConnection/Connecting/
    systemctl enable --now drbd: systemctl start drbd
    systemctl disable --now drbd: systemctl stop drbd

- name: SBD
  note: The watchdog is `softdog`, which pcs is told to accept.
  only: kernels
  replace:
    pcs stonith sbd enable: $& --no-watchdog-validation

- only: kernels
  replace:
    '^world# (ready|qdevice|san)$': '!kernels {booted}'
    '^rest#$': '!rest {nodes} 300'
    # A fenced node may only just have returned.
    '^checkpoint# \d.*': "!sleep 20\n!rest {nodes} 1200\n$&"
