# Stand-ins for real kernels. ../README.md explains the fields.

- name: quick start
  note: The cluster is set up without pcsd, which would take half of the rig's time. Each node's pcs writes its `corosync.conf`.
  only: kernels
  labs: &quickStart [
    apache, apache-2025, break-mirror, break-sbd, drbd-split-brain, gfs2-2025, grow-volume, ha-target, lone-survivor, mariadb-drbd,
    mock-exam, nfs-vdo, pgsql-drbd, replace-array, sbd, tomcat,
    drbd.after-start, gfs2.two-journals, lvm.mount-first, lvm-2025.unknown-disk, nfs-2025.etc-exports, pcs-lab.not-saved,
    pcs-lab-2025.not-enabled, self-fencing.not-trusted, torn-disk.whole-backup, wordpress.local-database, wordpress-2025.local-database,
  ]
  setup: |
    cat > /usr/local/bin/join-cluster <<'JOIN'
    #!/bin/bash -e
    [[ " ${*//.example.com} " == *" ${HOSTNAME%%.*} "* ]] || exit 0
    pcs cluster setup $(sed 's/ --enable\| --start//g' <<< $*) --no-cluster-uuid --corosync_conf /etc/corosync/corosync.conf
    seq 100 > /etc/corosync/authkey
    [[ $* != *--enable* ]] || ln -s /lib/systemd/system/{corosync,pacemaker}.service /etc/systemd/system/multi-user.target.wants
    systemctl start pacemaker
    JOIN
    chmod +x /usr/local/bin/join-cluster
  replace:
    '^(node\d)# pcs cluster setup (.*?) --wait=\d+': "!all {booted} join-cluster $2\n$1# sleep 22; timeout 120 sh -c 'until crm_mon -1 | grep -q DC:.node; do sleep 3; done'"

- name: no waiting for pcsd
  note: "`crm_mon` waits for the cluster in place of `pcs cluster start --wait`, whose requests time out on a busy computer."
  labs: &withPcsd [break-sbd, replace-array, sbd, self-fencing.not-trusted, torn-disk.whole-backup]
  replace:
    (pcs cluster start --all) --wait=(\d+): $1 && sleep 22 && timeout $2 sh -c 'until crm_mon -1 | grep -q DC:.node; do sleep 3; done'

- labs: *withPcsd
  when: \bpcs host auth\b
  setup: systemctl start pcsd

- labs: *quickStart
  except: *withPcsd
  replace:
    '^node\d# pcs host auth .*': ''
    '^(node\d)# pcs cluster enable --all;': "!all {booted} test ! -e /etc/corosync/corosync.conf || systemctl enable corosync pacemaker\n$1#"

- only: kernels
  except: *quickStart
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

- only: kernels
  replace:
    targetcli backstores/fileio create \S+ (\S+(?:\.raw|/vdo\.img|/new\.img)) (\dG): truncate -s $2 $1 && $&
    (?<=ssh \$n ')iscsiadm -m session --rescan: $&; udevadm settle
    systemctl start target\b: systemctl start rtslib-fb-targetctl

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
  note: The socket of rpcbind is enabled, as it is on CentOS.
  only: kernels
  when: \bnfsserver\b
  setup: rm /etc/systemd/system/rpcbind.socket; ln -s /lib/systemd/system/rpcbind.socket /etc/systemd/system/sockets.target.wants; systemctl daemon-reload; systemctl start rpcbind.socket

- name: NFS agents as on CentOS
  note: >-
    Debian's init scripts of NFS are removed, so that the agent works through systemd.
    The virtual IP gets a name, which `nfsnotify` needs and every local address has on CentOS.
  labs: [nfs-vdo, nfs-2025.etc-exports, whole-course]
  when: \bnfsserver\b
  setup: rm /etc/init.d/{nfs-kernel-server,nfs-common}; echo 192.168.90.250 nfs.example.com >> /etc/hosts

- name: NFS timeouts
  note: The agents of NFS get longer timeouts, since a monitor took over 20 s on a slow computer.
  labs: [nfs-2025]
  replace:
    '( (?:nfsserver|exportfs) .*) (--group )': $1 op start timeout=180 stop timeout=180 monitor interval=60 timeout=180 $2

- name: multipath
  note: >-
    The storage network is the power controller's. A file stands in for `mpathconf`, and turns off ALUA, for which the kernel has no handler.
  only: kernels
  labs: [mock-exam, multipath]
  when: mpathconf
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

- name: DRBD 8.4's fencing
  note: DRBD 8.4 takes `fencing` in the section `disk`, and has handlers of its own for Pacemaker.
  only: kernels
  replace:
    net \{ (fencing [\w-]+;) \}: disk { $1 }
    (crm-(?:un)?fence-peer)\.9\.sh: $1.sh

- name: two copies
  note: DRBD 8.4 joins only two nodes, so node3 and node4 have no copy of the mirror.
  labs: [mariadb-drbd, pgsql-drbd]
  replace:
    '^  (on node[34]|connection-mesh).*\n': ''
    ' node-id \d;': ''
    disk /dev/sdd;: disk /dev/vdb;
    node\{2\.\.4\}(?=; do scp): node2
    node\{1\.\.4\}(?=; do ssh \$n '?drbdadm): node{1,2}

- name: shared disk
  note: A disk that all the rig's nodes have stands in for the one that the hypervisor attaches.
  labs: [lone-survivor, mariadb-drbd, sbd]
  replace:
    '^host# .*virsh attach-disk .*': ''
    /dev/(sdb|vdc): /dev/vdd

- name: SELinux
  note: There is no SELinux, so the commands for its labels do nothing.
  only: kernels
  except: [mariadb-drbd.server-first, wordpress-2025.local-database]
  when: '# restorecon|\bsemanage\b|\bchcon\b'
  setup: for tool in restorecon semanage chcon; do ln -s /bin/true /usr/local/bin/$tool; done

- only: kernels
  replace:
    configfile=/etc/httpd/conf/httpd\.conf: configfile=/etc/apache2/apache2.conf
    /etc/httpd/conf/httpd\.conf: /etc/apache2/{apache2.conf,sites-available/000-default.conf}

- name: MariaDB as on CentOS
  note: Debian's MariaDB is made to read `/etc/my.cnf.d`, to listen on all addresses, and to initialise an empty data directory when it starts.
  only: kernels
  when: systemd:mariadb
  setup: |
    rm -r /var/lib/mysql/*
    mkdir /etc/my.cnf.d; printf '[mysqld]\ndatadir=/var/lib/mysql\n' > /etc/my.cnf.d/mariadb-server.cnf
    echo '!includedir /etc/my.cnf.d/' >> /etc/mysql/mariadb.cnf
    sed -i /^bind-address/d /etc/mysql/mariadb.conf.d/50-server.cnf
    echo 'test -d $(my_print_defaults --mysqld | sed -n s/--datadir=//p | tail -1)/mysql || mariadb-install-db' > /usr/local/bin/prepare-database
    sed -i 's#^ExecStartPost=.*#ExecStartPre=sh /usr/local/bin/prepare-database#' /lib/systemd/system/mariadb.service

- name: PHP as on CentOS
  note: Debian's Apache is made to hand PHP to `php8.2-fpm`. Its account is `www-data`.
  only: kernels
  when: php-fpm
  setup: a2enmod -q proxy_fcgi; a2enconf -q php8.2-fpm
  replace:
    (?<=systemctl [^;\n]*|systemd:)php-fpm: php8.2-fpm
    apache:apache: www-data:www-data

- name: operator
  note: The account `operator`, which CentOS has, is created first.
  only: kernels
  when: -aG haclient operator
  setup: useradd -g operator operator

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
