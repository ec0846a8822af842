# What Debian and the rig need instead of a lab's own lines. Rows apply from top to bottom.
#
# name, note  how the manual lists the stand-in. A row without them only translates the notation.
# only, labs  restrict the row to `containers` or `kernels`, or to some labs.
# when        a pattern that one of the lab's own lines must match. Default: any pattern of `replace`.
# setup       a script that runs on every node first.
# replace     patterns and their replacements. ^ and $ match at each line of a step.
#
# `npm run record:lab -- scenario LAB` prints the result. A change makes the recordings that it affects stale.

# Containers, and both rigs

- name: packages
  note: Debian's packages are installed beforehand, so `dnf` does nothing.
  when: \bdnf\b
  setup: ln -s /bin/true /usr/local/bin/dnf
  replace:
    '^\S+# dnf [^;&|\n]*$': ''

- name: cluster ports
  note: Closing the cluster's ports cuts the link between the two nodes, and leaves them their storage.
  labs: [torn-disk]
  replace:
    '^(node\d)# firewall-cmd --remove-service=high-availability': "!partition node1|node2\n$1# true"
    '^(node2# .*); firewall-cmd --reload$': "$1\n!heal"

- name: firewall
  note: There is no firewalld. Closing the cluster's ports cuts the nodes' link, and other rules are left out.
  when: firewall-cmd
  setup: ln -s /bin/true /usr/local/bin/firewall-cmd
  replace:
    '^(node\d)# firewall-cmd (?:--permanent )?--remove-service=high-availability': "!partition $1|{others}\n$1# true"
    '^node\d# firewall-cmd (?:--permanent )?--add-service=high-availability$': '!heal'
    '^\S+# firewall-cmd [^;&|\n]*$': ''
    systemctl enable --now firewalld: 'true'

- name: CentOS defaults
  note: A new cluster is given the stickiness of 1 and the concurrent fencing that CentOS builds into Pacemaker.
  replace:
    pcs cluster setup [^;&\n]*--wait=\d+: $& && crm_attribute -t rsc_defaults -s build-resource-defaults -n resource-stickiness -v 1 && crm_attribute -n concurrent-fencing -v true

- name: fence agents
  note: >-
    `fence_virsh`, `fence_ipmilan` and `fence_apc` describe their real parameters, but switch the rig's power controller.
    Only the password of `fence_virsh` is checked.
  when: fence_(virsh|ipmilan|apc)
  setup: |
    echo centos > /etc/host-password
    cat > /root/agent <<'AGENT'
    #!/bin/bash
    while IFS== read -r name value; do declare "o_${name//-/_}=$value"; done < <([ $# = 0 ] && grep -E '^[a-z_]+=')
    case "$* $o_action" in
      *metadata*) exec /usr/libexec/${0##*/} -o metadata;;
      *validate-all*) exit 0;;
    esac
    plug=${o_plug:-$o_port}
    case $0 in
      *virsh) [ "$o_password" = "$(< /etc/host-password)" ] || { sleep 5; echo 'Unable to connect/login to fencing device' >&2; exit 1; };;
      *ipmilan) plug=bmc${o_ip: -1}; [ $o_action = monitor ] && { fence_lab -a 10.0.0.1 -o status -n $plug; exit $(($? == 1)); };;
      *apc) plug=$(tr 12 ab <<< ${o_ip: -1})$plug;;
    esac
    exec fence_lab -a 10.0.0.1 -o $o_action -n "$plug"
    AGENT
    chmod +x /root/agent
    for agent in /usr/sbin/fence_{virsh,ipmilan,apc}; do mv $agent /usr/libexec; cp /root/agent $agent; done
  replace:
    '^host# echo root:(\w+) \| chpasswd$': '!all {nodes} echo $1 > /etc/host-password'

- name: wrong password
  note: With an outdated password, the real `fence_virsh` tries to log in to the node's own sshd, which refuses it.
  only: containers
  when: '^host# echo root:\w+ \| chpasswd$'
  setup: sed -i "s|sleep 5;|exec /usr/libexec/fence_virsh < <(printf '%s\\\\n' ip=127.0.0.1 username=root password=outdated action=monitor);|" /usr/sbin/fence_virsh

- name: Apache
  note: Debian's `apache2` stands in for `httpd`.
  when: /etc/httpd|systemd:httpd|--now httpd
  setup: cp /lib/systemd/system/apache2.service /etc/systemd/system/httpd.service; systemctl daemon-reload
  replace:
    /etc/httpd/conf\.d/: /etc/apache2/conf-enabled/

- name: no MariaDB
  note: A unit that only sleeps stands in for MariaDB.
  only: containers
  when: systemd:mariadb
  setup: printf '[Service]\nExecStart=sleep infinity\n' > /etc/systemd/system/mariadb.service

- name: sysctl
  note: A container's `/proc/sys` is read-only, so only the lab's own file is applied, through a second mount.
  labs: [keepalived]
  replace:
    sysctl --system: unshare --mount-proc sysctl -p /etc/sysctl.d/haproxy.conf

- name: HAProxy
  note: Debian's unit would restart a killed HAProxy, which that of CentOS doesn't.
  only: containers
  when: --now haproxy
  setup: sed -i /^Restart=/d /lib/systemd/system/haproxy.service; systemctl daemon-reload

- name: accounts
  note: "`useradd` and `chpasswd` stand in for `adduser` and `passwd --stdin`."
  replace:
    \badduser\b: useradd -m -s /bin/bash
    echo (\w+) \| passwd --stdin ([\w-]+): echo $2:$1 | chpasswd

- name: log paths
  note: Pacemaker's options are in `/etc/default`, and `/var/log/cluster` is created first.
  when: /etc/sysconfig/pacemaker
  setup: mkdir /var/log/cluster
  replace:
    /etc/sysconfig/pacemaker: /etc/default/pacemaker

- name: installed cluster
  note: The cluster's packages are installed already, so their units are only enabled.
  replace:
    apt install -y pacemaker .*: $& && systemctl enable corosync pacemaker

- name: management network
  note: The power controller ignores a node in place of its interface being down.
  labs: [ipmi-fencing]
  replace:
    '^node2# nmcli con mod eth2 connection.autoconnect no$': '!drop ip saddr 10.0.0.120'
    '^node2# nmcli con up eth2$': '!repair'

- name: second link
  note: The second link runs on the power controller's network.
  labs: [second-link, lost-uplink]
  replace:
    '^host# .*virsh (net-define|attach-interface) .*': ''
    192\.168\.110\.: 10.0.0.

- name: addresses
  note: The nodes have their addresses and names already, so `nmcli` and `hostnamectl` are left out.
  only: containers
  replace:
    '^\S+# (nmcli con|hostnamectl) [^;\n]*(; hostnamectl .*)?$': ''

- name: gateway
  note: The rig answers at the host's address.
  labs: [lost-uplink]
  replace:
    '^world# ready$': '!nodes {booted}'
    '^fault# link cut=true from=node(\d) network=internal to=host$': '!drop ip saddr 192.168.90.1$10'
    '^host# sysctl -w net.ipv4.icmp_echo_ignore_all=1$': '!drop icmp type echo-request'

- name: rack
  note: The rig's power controller plays the BMCs and PDUs.
  labs: [fence-levels, ipmi-fencing]
  when: ^world# rack$
  replace:
    '^host# systemctl disable --now sshd$': ''
    '^fault# power action=off machine=(node\d)$': '!mains $1 off'
    '^fault# fence machine=node(\d) state=fails$': '!silence bmc$1'

- name: backup
  note: The backup's script is replaced by a freeze of the same length.
  labs: [cluster-logging]
  replace:
    '^host# printf .*nightly-backup$': ''
    '^host# nightly-backup$': "!freeze node2\n!sleep 20\n!thaw node2"

- name: client
  note: A fifth node is the client, in place of the host.
  replace:
    '^host# (ping|curl|psql) ': 'node5# $1 '

- name: quorum device
  note: A fifth node is the quorum device or the arbitrator. qnetd runs as root, without the certificates that Debian creates.
  when: ^(qdevice|arbitrator)#
  setup: |
    echo '192.168.90.150 qdevice.example.com qdevice arbitrator.example.com arbitrator' >> /etc/hosts
    rm -rf /etc/corosync/qnetd/nssdb
    install -D -m 644 <(printf '[Service]\nUser=root\n') /etc/systemd/system/corosync-qnetd.service.d/root.conf; systemctl daemon-reload
  replace:
    '^(qdevice|arbitrator)#': 'node5#'

- name: unused nodes
  note: Nodes that the lab doesn't use are not started.
  replace:
    (?<=pcs host auth -u hacluster -p centos )node1 node2 node3 node4$: '{{nodes}}'
    (?<=for n in )node\{1\.\.[46]\}(?=; do sshpass -p centos ssh-copy-id): '{{nodes}}'

- name: hypervisor
  note: The rig switches the nodes, in place of `virsh` on the host.
  replace:
    '^host# for n in (node\d) (node\d); do virsh destroy \$n; virsh undefine \$n; done.*': '!poweroff $1,$2'
    '^host# virsh destroy (node\d)(; virsh undefine \1)?$': '!poweroff $1'
    '^host# virsh start (node\d)$': '!boot $1'

- only: containers
  replace:
    '^world# rack$': '!nodes {booted}'
    '^world# (ready|qdevice|sites|bare|debian)$': '!up {booted}'
    '^rest#$': '!rest {nodes} 60'
    '^fault# cable machine=(node\d) nic=eth1 plugged=false$': "!link $1 1 down\n$&"
    '^fault# process action=kill machine=(node\d) resource=website$': '!fault $1 pkill -KILL -x apache2'

# Real kernels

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

# The notation, for both

- replace:
    '^\S+# lab answer .*': ''
    '^(?:host# sleep|wait#) ([\d.]+)$': '!sleep $1'
    '^checkpoint# (\S+)$': '!checkpoint $1 {nodes} bash /root/probe.sh'
    '^repair#$': "!repair\n!fencefail none\n!boot {nodes}"
    '^(node\d)# (.*&& )?reboot$': "$1# touch /run/old-boot; $2systemd-run --on-active=1 --timer-property=AccuracySec=1ms reboot\n!waitfor $1 600 test ! -e /run/old-boot || { sleep 2; false; }\n!boot $1\n!sleep 30"
    '^fault# power action=off machine=(node\d)$': '!poweroff $1'
    '^fault# power action=on machine=(node\d)$': '!boot $1'
    '^fault# power action=reset machine=(node\d)$': "!poweroff $1\n!boot $1"
    '^fault# power action=reboot machine=(node\d)$': '!fault $1 reboot'
    '^fault# power action=(freeze|thaw) machine=(node\d)$': '!$1 $2'
    '^fault# split island=(\S+)$': '!partition both:$1|{others}'
    '^fault# link cut=true from=(node\d) to=(node\d)$': '!partition both:$1|$2'
    '^fault# link cut=true from=(node\d) network=internal to=(node\d)$': '!partition $1|$2'
    '^fault# link cut=true from=(node\d) network=internal$': '!partition $1|{others}'
    '^fault# link cut=true from=node(\d)$': "!partition both:node$1|{others}\n!drop ip saddr 10.0.0.1$10"
    '^fault# cable machine=node(\d) nic=eth0 plugged=false$': '!drop ip saddr 10.0.0.1$10'
    '^fault# cable machine=(node\d) nic=eth1 plugged=false$': '!partition $1|{others}'
    '^fault# fence machine=(node\d) state=fails$': '!fencefail $1'
    '^fault# fence machine=node\d state=works$': '!fencefail none'
    '^fault# process action=kill machine=(node\d) name=(\S+)$': '!fault $1 pkill -KILL -x $2'
    '^fault# heal$': "!repair\n!fencefail none"
