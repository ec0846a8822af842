about: The system disk of a node with a cluster and a database fills up.
nodes: [node1]
kernels: true
files:
  /etc/corosync/corosync.conf: |
    totem {
        version: 2
        cluster_name: shop
    }
    quorum {
        provider: corosync_votequorum
    }
    nodelist {
        node {
            name: node1.example.com
            ring0_addr: 192.168.90.110
            nodeid: 1
        }
    }
    logging {
        to_syslog: yes
        to_logfile: yes
        logfile: /var/log/corosync/corosync.log
    }
  /root/resource.xml: |
    <primitive id="job" class="ocf" provider="pacemaker" type="Dummy"/>
  /root/fill: |
    fallocate -l $(df -B1 --output=avail / | tail -1) /ballast
    fallocate -l 1G /ballast2
    for file in 3 4 5; do sync; dd if=/dev/zero of=/ballast$file bs=4k count=4000; done
  /root/orders.sql: |
    CREATE DATABASE shop;
    CREATE TABLE shop.orders (id INT AUTO_INCREMENT PRIMARY KEY, item TEXT);
setup: |
  simulated: node1[300]$ apt-get -qy install mariadb-server
  node1[300]$ systemctl start pacemaker mariadb; mysql < /root/orders.sql
  !settle node1 120
  node1$ crm_attribute -n stonith-enabled -v false; crm_attribute -n dc-deadtime -v 2s; cibadmin --create --scope resources --xml-file /root/resource.xml
  node1$ echo 'port = 80' > /root/settings
  !settle node1
before: |
  node1$ sleep 1; date '+%F %T' > /run/mark
reset: |
  node1[200]$ rm -f /ballast*; sync; systemctl restart systemd-journald; systemctl reset-failed; systemctl start pacemaker mariadb
  !settle node1 90
looks:
  space:
    on: node1
    run: df -h /; df -i /
    read:
      full: {has: ' 0 +100% /$'}
      negative: {has: ' -\d|10[1-9]%'}
  reader:
    on: node1
    run: tail -1 /var/log/pacemaker/pacemaker.log > /dev/null && cat /root/settings && journalctl -q -n 1 > /dev/null
    read:
      status: {status: true}
  writers:
    on: node1
    run: rm -f /root/new /root/empty; echo text > /root/new; echo "new $?"; touch /root/empty; echo "empty $?"; echo text > /run/new; echo "run $?"; sed -i s/80/80/ /root/settings; echo "sed $?"; cp /etc/passwd /root/new; echo "cp $?"
    read:
      statuses: {match: '^\w+ \d+$'}
      reason: {has: No space left on device}
  status:
    on: node1
    run: timeout 20 crm_mon -1 --exclude=all --include=nodes,resources,failures
    read:
      status: {status: true}
      job: {match: '\* job\s+\(\S+\):\s+(.*)'}
  cib:
    on: node1
    run: echo live $(cibadmin -Q | grep -c "value=\"$(cat /run/mark)\""); echo disk $(grep -c "value=\"$(cat /run/mark)\"" /var/lib/pacemaker/cib/cib.xml); ls -l /var/lib/pacemaker/cib /var/lib/pacemaker/pengine | tail -22
    read:
      live: {match: '^live (\d+)'}
      disk: {match: '^disk (\d+)'}
  log:
    on: node1
    run: journalctl -q -p warning --since "$(cat /run/mark)" | cut -d' ' -f5- | cut -c1-220 | uniq | head -40; journalctl -q -k -o cat --since "$(cat /run/mark)" | head -5
    read:
      cib: {match: "Changes couldn't be written|Disabling CIB disk writes after failure"}
      inputs: {has: 'flushing \S+pe-input\S+ No space left on device'}
  units:
    on: node1
    run: systemctl is-active corosync pacemaker mariadb
  order:
    on: node1
    run: mysql -e "INSERT INTO shop.orders (item) VALUES ('tea')"
    limit: 20
    read:
      status: {status: true}
  new-table:
    on: node1
    run: timeout 20 mysql -e "CREATE TABLE shop.archive (id INT PRIMARY KEY, item TEXT); DROP TABLE shop.archive"
    read:
      status: {status: true}
      reason: {has: 'No space left on device|is full'}
rows:
  nearly-full:
    steps: |
      real: node1$ fallocate -l $(($(df -B1 --output=avail / | tail -1) - 100000000)) /ballast
      simulated: node1$ fallocate -l $(($(df --output=avail / | tail -1) - 100000))K /ballast
      node1$ crm_attribute -n note -v "$(cat /run/mark)"
      !sleep 5
  full:
    steps: |
      node1$ rm -f /root/new /root/empty
      real: node1$ bash /root/fill
      # ext4 keeps a few last blocks for root.
      real: node1$ for n in $(seq 300); do sync; echo text > /ballast-$n || break; done
      simulated: !inject {kind: disk, machine: node1, action: fill}
      node1$ crm_attribute -n note -v "$(cat /run/mark)"
      !sleep 8
      # Pacemaker has freed a few blocks, by truncating the files that it then failed to write.
      real: node1$ for n in $(seq 301 600); do sync; echo text > /ballast-$n || break; done
    undo: |
      node1[200]$ rm /ballast*; systemctl restart pacemaker
  freed-again:
    steps: |
      real: node1$ bash /root/fill
      simulated: !inject {kind: disk, machine: node1, action: fill}
      node1$ crm_attribute -n note -v first
      !sleep 5
      node1$ rm /ballast*; sync; crm_attribute -n note -v "$(cat /run/mark)"
      !sleep 5
    looks: [space, writers, status, cib, log]
    undo: |
      node1[200]$ systemctl restart pacemaker
  full-at-a-start-of-pacemaker:
    steps: |
      node1[120]$ systemctl stop pacemaker
      real: node1$ bash /root/fill
      simulated: !inject {kind: disk, machine: node1, action: fill}
      node1$ systemctl start pacemaker
      !sleep 25
    looks: [status, log, units]
  full-at-a-start-of-corosync:
    steps: |
      node1[120]$ systemctl stop corosync
      real: node1$ bash /root/fill
      simulated: !inject {kind: disk, machine: node1, action: fill}
      node1$ systemctl start corosync
      !sleep 5
    looks: [log, units]
  full-at-a-start-of-the-database:
    steps: |
      node1[120]$ systemctl stop mariadb
      real: node1$ bash /root/fill
      simulated: !inject {kind: disk, machine: node1, action: fill}
      node1[90]$ systemctl start mariadb
      !sleep 2
    looks: [log, units, order]
