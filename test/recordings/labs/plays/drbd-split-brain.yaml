kernels: true
nodes: [node1, node2]
checkAfter: ["node2# echo '1 lamp for Park' > /var/www/html/orders/1004"]
faults: [exam stale, node1# iptables -F; pcs node unstandby --wait, wait# 40, exam healed]
show:
  - drbdadm role r0 | cut -d/ -f1
  - drbdadm cstate r0
  - drbdadm dstate r0
  - grep -rs . /var/www/html/orders | sort
  - cibadmin -Q -o constraints | grep -o 'id="drbd-fence-by-handler' | sort -u
standIns:
  - name: replication port
    note: A routing rule closes DRBD's port, in place of firewalld and iptables.
    replace:
      # firewalld would leave the open connection alone.
      '^\S+# firewall-cmd --permanent --remove-port=7788/tcp.*': ''
      # The recorded DRBD 8.4 needs no --force to leave its peer UpToDate.
      '^(node1# drbdadm disconnect) --force r0; (drbdadm connect r0)$': "$1 r0\n!all {nodes} ip rule add ipproto tcp dport 7788 prohibit\nnode1# $2"
      firewall-cmd --permanent --add-port=7788/tcp$: ip rule del ipproto tcp dport 7788 prohibit
      iptables -I INPUT .*? DROP; iptables -I OUTPUT .*? DROP: ip rule add ipproto tcp dport 7788 prohibit; ip rule add ipproto tcp sport 7788 prohibit
      iptables -F: ip rule del ipproto tcp dport 7788 prohibit; ip rule del ipproto tcp sport 7788 prohibit
differs:
  reason: >-
    DRBD 8.4 differs from DRBD 9. Two seconds after the split brain was detected, node1 was connecting again, so the solution's `drbdadm connect` was refused, without harm.
    And `drbdadm dstate` prints the stored state of a resource that is down.
  lines:
    - "solved: real failed: [10] node1$ drbdadm connect r0: Command 'drbdsetup-84 connect r0 ipv4:192.168.90.110:7788 ipv4:192.168.90.120:7788 --ping-timeout=50 --connect-int=16 --ping-int=16 --timeout=150' terminated with exit code 10"
    - '1-exam-stale: real node1: UpToDate'
references: {runs(fs): node1}
wrong:
  wrong-victim:
    fails: orders
    says: a victim's own changes are overwritten
    seen:
      start: ['node1: .*1002:1 sofa', 'node1: .*1003:6 stools']
      solved: ['node1: UpToDate/UpToDate', 'node2: .*1004:1 lamp']
    unseen:
      solved: [sofa, stools]
