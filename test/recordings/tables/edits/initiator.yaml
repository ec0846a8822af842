about: "`initiatorname.iscsi` and `iscsid.conf`, against one target without CHAP and one with it."
nodes: [node1, node2]
kernels: true
files:
  /root/log: |
    journalctl -o cat -n 120 -t edit "$@" | tac | sed '/^EDIT/,$d' | tac
  /root/initiatorname.iscsi: |
    InitiatorName=iqn.2026-01.com.example:node1
  /root/iscsid.conf: |
    node.startup = automatic
    node.session.timeo.replacement_timeout = 20
    node.session.initial_login_retry_max = 1
    node.conn[0].timeo.noop_out_timeout = 60
  /root/chap: |
    node.session.auth.authmethod = CHAP
    node.session.auth.username = shop
    node.session.auth.password = secret123456
setup: |
  node2[300]$ printf '%s\n' '/backstores/block create orders /dev/vdb' '/iscsi create iqn.2026-01.com.example:san' 'cd /iscsi/iqn.2026-01.com.example:san/tpg1' 'luns/ create /backstores/block/orders' 'acls/ create iqn.2026-01.com.example:node1' exit | targetcli
  node2[300]$ printf '%s\n' '/backstores/block create safe /dev/vdc' '/iscsi create iqn.2026-01.com.example:safe' 'cd /iscsi/iqn.2026-01.com.example:safe/tpg1' 'luns/ create /backstores/block/safe' 'set attribute authentication=1' 'acls/ create iqn.2026-01.com.example:node1' 'acls/iqn.2026-01.com.example:node1 set auth userid=shop password=secret123456' exit | targetcli
  node1$ cp /root/{initiatorname.iscsi,iscsid.conf} /etc/iscsi; systemctl restart iscsid
before: |
  node1$ logger -t edit EDIT
reset: |
  node1$ iscsiadm -m node -u; rm -rf /etc/iscsi/nodes/* /etc/iscsi/send_targets/*; cp /root/{initiatorname.iscsi,iscsid.conf} /etc/iscsi; systemctl reset-failed; systemctl restart iscsid
looks:
  restart: {on: node1, run: systemctl restart iscsid, read: {status: {status: true}}}
  reload: {on: node1, run: systemctl reload iscsid}
  discover: {on: node1, run: 'iscsiadm -m discovery -t st -p 192.168.90.120 2>&1 | sort'}
  login: {on: node1, run: 'iscsiadm -m node -T iqn.2026-01.com.example:san -l'}
  chap: {on: node1, run: 'iscsiadm -m node -T iqn.2026-01.com.example:safe -l'}
  record:
    on: node1
    run: iscsiadm -m node -T iqn.2026-01.com.example:san | grep -E 'node.startup|replacement_timeout'
  session:
    on: node1
    wait: 1
    run: iscsiadm -m session -P 3 | grep -E 'Initiatorname|Recovery Timeout|Attached scsi disk'
    read:
      name: {match: 'Initiatorname: (.*)'}
      timeout: {match: 'Recovery Timeout: (.*)'}
      lun: {has: Attached scsi disk}
  log:
    on: node1
    run: bash /root/log -t iscsid -t startup-checks.sh
    read:
      name: {match: '.*InitiatorName.*'}
      rejected: {match: '[Ll]ogin (?:rejected|failed|authentication).*'}
rows:
  name-other:
    steps: |
      node1$ sed -i s/node1/node9/ /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-other-not-restarted:
    steps: |
      node1$ sed -i s/node1/node9/ /etc/iscsi/initiatorname.iscsi
    looks: [discover, login, session]
  name-other-reloaded:
    steps: |
      node1$ sed -i s/node1/node9/ /etc/iscsi/initiatorname.iscsi
    looks: [reload, discover, login, session]
  name-capitals:
    steps: |
      node1$ sed -i s/node1/Node1/ /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-without-key:
    steps: |
      node1$ sed -i s/InitiatorName=// /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-key-lower-case:
    steps: |
      node1$ sed -i s/InitiatorName/initiatorname/ /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-spaces:
    steps: |
      node1$ sed -i 's/=/ = /' /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-space-after-equals:
    steps: |
      node1$ sed -i 's/=/= /' /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-indented:
    steps: |
      node1$ sed -i 's/^/  /' /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-quoted:
    steps: |
      node1$ sed -i 's/=\(.*\)/="\1"/' /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-trailing-comment:
    steps: |
      node1$ sed -i 's/$/ # for the cluster/' /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-appended:
    steps: |
      node1$ sed -i '1i InitiatorName=iqn.1993-08.org.debian:01:old' /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-prepended:
    steps: |
      node1$ echo InitiatorName=iqn.1993-08.org.debian:01:old >> /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-not-an-iqn:
    steps: |
      node1$ echo InitiatorName=node1 > /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-empty:
    steps: |
      node1$ echo InitiatorName= > /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  name-file-missing:
    steps: |
      node1$ rm /etc/iscsi/initiatorname.iscsi
    looks: [restart, discover, login, session, log]
  startup-auto:
    steps: |
      node1$ sed -i 's/automatic/auto/' /etc/iscsi/iscsid.conf
    looks: [restart, discover, record]
  startup-capital:
    steps: |
      node1$ sed -i 's/automatic/Automatic/' /etc/iscsi/iscsid.conf
    looks: [restart, discover, record]
  startup-twice:
    steps: |
      node1$ echo 'node.startup = manual' >> /etc/iscsi/iscsid.conf
    looks: [restart, discover, record]
  startup-no-equals:
    steps: |
      node1$ sed -i 's/startup = /startup /' /etc/iscsi/iscsid.conf
    looks: [restart, discover, record]
  timeout-no-spaces:
    steps: |
      node1$ sed -i 's/timeout = 20/timeout=20/' /etc/iscsi/iscsid.conf
    looks: [discover, record, login, session]
  timeout-unit:
    steps: |
      node1$ sed -i 's/= 20/= 20s/' /etc/iscsi/iscsid.conf
    looks: [discover, record, login, session]
  timeout-word:
    steps: |
      node1$ sed -i 's/= 20/= twenty/' /etc/iscsi/iscsid.conf
    looks: [discover, record, login, session]
  timeout-misspelt:
    steps: |
      node1$ sed -i 's/replacement_timeout/replacment_timeout/' /etc/iscsi/iscsid.conf
    looks: [discover, record, login, session]
  timeout-trailing-comment:
    steps: |
      node1$ sed -i 's/= 20/= 20 # for multipath/' /etc/iscsi/iscsid.conf
    looks: [discover, record, login, session]
  timeout-after-discovery:
    steps: |
      node1$ iscsiadm -m discovery -t st -p 192.168.90.120
      node1$ sed -i 's/= 20/= 7/' /etc/iscsi/iscsid.conf
    looks: [restart, record, login, session]
  settings-crlf:
    steps: |
      node1$ sed -i 's/$/\r/' /etc/iscsi/iscsid.conf
    looks: [restart, discover, record, login, session]
  settings-file-missing:
    steps: |
      node1$ rm /etc/iscsi/iscsid.conf
    looks: [restart, discover, record]
  chap-right:
    steps: |
      node1$ cat /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, chap, session, log]
  chap-password-wrong:
    steps: |
      node1$ sed s/secret/Secret/ /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, chap, session, log]
  chap-password-quoted:
    steps: |
      node1$ sed 's/secret123456/"&"/' /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, chap, session, log]
  chap-password-missing:
    steps: |
      node1$ sed /password/d /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, chap, session, log]
  chap-method-missing:
    steps: |
      node1$ sed /authmethod/d /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, chap, session, log]
  chap-method-lower-case:
    steps: |
      node1$ sed s/CHAP/chap/ /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, chap, session, log]
  chap-trailing-space:
    steps: |
      node1$ sed 's/$/ /' /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, chap, session, log]
  chap-for-discovery:
    steps: |
      node1$ sed s/node.session/discovery.sendtargets/ /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, chap, session, log]
  chap-not-wanted:
    steps: |
      node1$ cat /root/chap >> /etc/iscsi/iscsid.conf
    looks: [discover, login, session, log]
