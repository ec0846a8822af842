# Stand-ins for containers, or for both rigs. ../README.md explains the fields.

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
    pcs cluster setup [^;&\n]*--wait(?:=\d+)?: $& && crm_attribute -t rsc_defaults -s build-resource-defaults -n resource-stickiness -v 1 && crm_attribute -n concurrent-fencing -v true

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
  labs: [two-node]
  when: systemd:mariadb
  setup: printf '[Service]\nExecStart=sleep infinity\n' > /etc/systemd/system/mariadb.service

- name: MySQL
  note: MariaDB stands in for MySQL, under its alias `mysqld`. Unlike MySQL, it starts without the address that it binds.
  labs: [mysql, whole-course]
  replace:
    /etc/my\.cnf\.d/: /etc/mysql/mariadb.conf.d/

- name: PostgreSQL
  note: Debian's PostgreSQL 15 gets the paths, the unit and the `postgresql-setup` that CentOS has. `createdb` copies files, as version 13 does.
  only: containers
  when: \bpostgresql-setup\b
  setup: |
    ln -sf /usr/lib/postgresql/15/bin/* /usr/bin
    rm -r /etc/postgresql/15
    install -d -m 700 -o postgres -g postgres /var/lib/pgsql{,/data}
    usermod -d /var/lib/pgsql postgres
    install /dev/stdin /usr/bin/postgresql-setup <<'SETUP'
    #!/bin/sh
    su - postgres -c 'initdb -D data --auth=ident --no-sync'
    SETUP
    cat > /etc/systemd/system/postgresql.service <<'UNIT'
    [Service]
    Type=notify
    User=postgres
    ExecStart=/usr/bin/postgres -D /var/lib/pgsql/data
    ExecReload=kill -HUP $MAINPID
    KillMode=mixed
    KillSignal=SIGINT
    [Install]
    WantedBy=multi-user.target
    UNIT
    systemctl daemon-reload
  replace:
    \bcreatedb\b: $& --strategy=file_copy

- name: pgsql
  note: >-
    Two bugs of Debian 12 would keep the agent from starting. It takes the host name for the node's, so the hosts get their short names.
    And `crm_attribute` reads `-v -INFINITY` as options, so a wrapper joins the two words.
  only: containers
  when: ocf:heartbeat:pgsql
  setup: |
    hostname -s > /etc/hostname; hostname -F /etc/hostname
    mv /usr/sbin/crm_attribute /usr/libexec
    install /dev/stdin /usr/sbin/crm_attribute <<'WRAPPER'
    #!/bin/bash
    for word; do [[ $word = -INFINITY ]] && words[-1]=--update=$word || words+=("$word"); done
    exec /usr/libexec/crm_attribute "${words[@]}"
    WRAPPER

- name: booth
  note: "`boothd` is that of Debian 13, because Debian 12's hangs on a recent Linux. Its unit has no alias, with which it could not be enabled."
  when: \bpcs booth\b

- name: third network
  note: The network 192.168.10.0/24 shares the power controller's cable.
  labs: [booth-2025, dr-2025]
  when: 192\.168\.10\.
  setup: |
    printf '[Service]\nExecStart=ip address add 192.168.10.1%s0/24 dev eth0\n[Install]\nWantedBy=multi-user.target\n' ${HOSTNAME:4:1} > /etc/systemd/system/third-network.service
    systemctl enable --now third-network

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
