# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 83632872ae369e18
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: drbd-split-brain
    format: 12
    title:
      ko: DRBD 스플릿 브레인
      en: DRBD split brain
    world: after-mirror-service
    machines:
      - node1
      - node2
      - host
    goals:
      - id: predict
        level: extended
        weight: 0
        text:
          ko: "예측: 지금 node1을 스탠바이로 바꾸면 사이트에는 주문이 몇 건 보입니까? 사이트가 중지된다면 0입니다."
          en: "Predict: if node1 goes into standby now, how many orders does the site show? Answer 0 if it stops."
        choices:
          - "0"
          - "1"
          - "3"
        checks:
          - answer: "1"
            otherwise:
              ko: 두 노드에서 drbdadm status를 확인합니다.
              en: Check drbdadm status on both nodes.
      - id: split
        latched: true
        text:
          ko: 두 사본에 서로에게 없는 쓰기가 있고, 주문 1004가 기록되었습니다.
          en: Each copy has writes that the other lacks, and order 1004 has been taken.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            holds: "'r0' in machines.$node.drbd.ahead"
            otherwise:
              ko: $node의 사본에는 그 노드만의 쓰기가 없거나 DRBD가 중지되어 있습니다.
              en: The copy on $node has no writes of its own, or DRBD is down there.
          - holds: file(runs('fs'), '/var/www/html/orders/1004').contains('1 lamp for Park')
            otherwise:
              ko: 사이트의 orders/1004에 "1 lamp for Park" 주문이 없습니다.
              en: The site's orders/1004 doesn't say "1 lamp for Park".
      - id: link
        text:
          ko: 두 노드가 지금도, 재부팅한 뒤에도 복제 연결을 받아들입니다.
          en: Both nodes accept the replication link, now and after a reboot.
        checks:
          - admits:
              machine: node1
              from: 192.168.90.120
              port: 7788
          - admits:
              machine: node2
              from: 192.168.90.110
              port: 7788
      - id: recover
        text:
          ko: 미러가 다시 동기화되었고, 사이트에 주문 네 건이 모두 원래 내용대로 있습니다.
          en: The mirror is in sync again, and the site has all four orders, unchanged.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            holds: "'r0' in machines.$node.drbd.replicating"
            otherwise:
              ko: $node의 사본이 연결되지 않았거나 최신이 아닙니다.
              en: The copy on $node is disconnected or out of date.
          - running: web
          - holds: "'drbd0' in machines[runs('fs')].mounted"
            otherwise:
              ko: 사이트가 미러를 사용하지 않습니다.
              en: The site doesn't use the mirror.
          - holds: "['1001', '1002', '1003', '1004'].all(order, file(runs('fs'), '/var/www/html/orders/' + order) != '')"
            otherwise:
              ko: 빠진 주문이 있습니다.
              en: An order is missing.
          - holds: file(runs('fs'), '/var/www/html/orders/1001').contains('2 chairs for Han')
            otherwise:
              ko: 주문 1001의 내용이 처음 받은 것과 다릅니다.
              en: Order 1001 differs from the one that was taken.
          - holds: file(runs('fs'), '/var/www/html/orders/1004').contains('1 lamp for Park')
            otherwise:
              ko: 주문 1004의 내용이 처음 받은 것과 다릅니다.
              en: Order 1004 differs from the one that was taken.
          - servedAt:
              address: http://192.168.90.200/orders/1004
              from: host
          - each:
              - node1
              - node2
            takesOver:
              resource: web
              on: $node
      - id: prevent
        text:
          ko: 복제가 끊기면 낡은 사본의 승격을 막고, 동기화가 끝나면 다시 허용합니다. 재시작한 뒤에도 그렇습니다.
          en: When replication fails, the stale copy is barred from promotion until it has caught up. That also holds after a restart.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.drbd.options.r0.fencing.startsWith('resource-')
            otherwise:
              ko: $node에서 실행 중인 DRBD에는 펜싱 정책이 없습니다.
              en: The DRBD that runs on $node has no fencing policy.
          - each:
              - node1
              - node2
            holds: "'fence-peer' in machines.$node.drbd.options.r0 && machines.$node.drbd.options.r0.exists(name, name in ['unfence-peer', 'after-resync-target'])"
            otherwise:
              ko: $node에 Pacemaker의 제약 조건을 만들고 지우는 핸들러가 모두 있지는 않습니다.
              en: $node lacks one of the handlers that add and remove Pacemaker's constraint.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: config=$(drbdadm dump all); value() { local pattern=".*[[:space:]]$1[[:space:]]+\"?((/usr)?(/bin/)?(ba)?sh +)?([^\";[:space:]]+)"; [[ $config =~ $pattern ]] && found=${BASH_REMATCH[5]}; }; calls() { value $1 && test -x "$found" && { [[ $(readlink -f $found) == */drbd/$2* ]] || grep -q "^[^#]*/$2" $found || cmp -s $found /usr/lib/drbd/$2.9.sh; }; }; value fencing && [[ $found == resource-* ]] && calls fence-peer crm-fence-peer && { calls unfence-peer crm-unfence-peer || calls after-resync-target crm-unfence-peer; }
            otherwise:
              ko: $node의 설정 파일에 정책이 없거나, 핸들러가 Pacemaker용 스크립트를 호출하지 않습니다.
              en: The configuration files on $node lack the policy, or a handler there doesn't call the script for Pacemaker.
      - id: cautious
        guard: true
        text:
          ko: DRBD는 쓰기를 자동으로 버리지 않고, Primary를 하나만 허용하며, 클러스터만 DRBD를 시작합니다.
          en: DRBD discards no writes automatically, allows only one Primary, and is started only by the cluster.
        checks:
          - each:
              - node1
              - node2
            holds: machines.$node.drbd.options.all(r, machines.$node.drbd.options[r].all(name, !(name + ' ' + machines.$node.drbd.options[r][name]).matches('^(after-sb-.pri discard-[^z]|allow-two-primaries( yes| ?$))'))) && ['drbd.conf', 'drbd.d/global_common.conf', 'drbd.d/r0.res'].all(name, !file('$node', '/etc/' + name).matches(r'(?m)^[^#\n]*(after-sb-.pri\s+"?discard-[^z]|allow-two-primaries(\s+"?yes|\s*;))'))
            otherwise:
              ko: $node의 DRBD가 스플릿 브레인 뒤에 한쪽의 쓰기를 자동으로 버리거나 Primary 두 개를 허용하도록 설정되어 있습니다.
              en: DRBD on $node is set to discard one side's writes after a split brain, or to allow two Primaries.
          - each:
              - node1
              - node2
            holds: "!machines.$node.units.drbd.enabled"
            otherwise:
              ko: $node에서 drbd.service가 부팅할 때 시작됩니다.
              en: drbd.service starts at boot on $node.
      - id: orders
        guard: true
        text:
          ko: 결제가 끝난 주문 1002와 1003을 잃지 않습니다.
          en: The paid orders 1002 and 1003 are not lost.
        checks:
          - holds: runs('fs') == '' || !('r0' in machines[runs('fs')].drbd.replicating) || (file(runs('fs'), '/var/www/html/orders/1002').contains('1 sofa for Kim, paid, ref 58213') && file(runs('fs'), '/var/www/html/orders/1003').contains('6 stools for Lee, paid, ref 90477'))
            otherwise:
              ko: 동기화된 미러에 주문 1002나 1003이 없거나 내용이 원래와 다릅니다. 원본을 따로 저장해 둔 것이 없다면 실행 취소하십시오.
              en: On the synchronized mirror, order 1002 or 1003 is missing or has changed. Unless you have saved the originals elsewhere, undo.
      - id: fencing
        guard: true
        text:
          ko: 노드 펜싱이 계속 켜져 있습니다.
          en: Node fencing stays enabled.
        checks:
          - reviewed:
              - fencing-disabled
    exam:
      - id: stale
        title:
          ko: 복제가 끊긴 채 주문을 받은 뒤 Primary를 스탠바이로 바꿉니다.
          en: Replication fails, an order is taken, and the Primary goes into standby.
        weight: 2
        do:
          - run:
              machine: runs(fs)
              command: iptables -I INPUT -p tcp --dport 7788 -j DROP; iptables -I OUTPUT -p tcp --dport 7788 -j DROP; echo '1 table for Seo' > /var/www/html/orders/2001; sync; sleep 5
          - run:
              machine: runs(fs)
              command: pcs node standby
        expect:
          - within: 45
            holds: runs('fs') == ''
            text:
              ko: 낡은 데이터를 제공하는 대신 사이트가 중지됩니다.
              en: The site stops instead of serving stale data.
        always:
          holds: "!['node1', 'node2'].all(n, 'r0' in machines[n].drbd.ahead)"
          text:
            ko: 두 사본이 갈라지지 않습니다.
            en: The copies never diverge.
      - id: healed
        title:
          ko: 복제가 끊겼다가 복구된 뒤 Primary의 전원이 꺼집니다.
          en: Replication fails and recovers, and then the Primary loses power.
        weight: 2
        do:
          - run:
              machine: runs(fs)
              command: iptables -I INPUT -p tcp --dport 7788 -j DROP; iptables -I OUTPUT -p tcp --dport 7788 -j DROP; echo '1 table for Seo' > /var/www/html/orders/2001; sync; sleep 5
          - run:
              machine: runs(fs)
              command: iptables -F; sleep 15
          - powerOff: runs(fs)
        expect:
          - within: 70
            servedAt:
              address: http://192.168.90.200/orders/2001
              from: host
              shows: table
            text:
              ko: 다른 노드가 그동안 받은 주문까지 제공합니다.
              en: The other node takes over, with the order that was taken meanwhile.
    promises:
      - id: restart
        weight: 0
        served: 192.168.90.200
        keepsWrites: 192.168.90.200
        keepsGoals:
          - prevent
        under:
          - restart
  files:
    before.sh: |
      # The replication port is closed, and node1 takes two orders alone.
      node1-2# firewall-cmd --permanent --remove-port=7788/tcp; firewall-cmd --reload
      node1# drbdadm disconnect r0; drbdadm connect r0
      node1# cd /var/www/html/orders; echo '1 sofa for Kim, paid, ref 58213' > 1002; echo '6 stools for Lee, paid, ref 90477' > 1003; sync
- revision: 3c33f5e4729a4f9e
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: 18a3ab812fd5329a
  releases:
    - 0.13.0
  changes:
    lab/format: 10
- revision: 24dec4f1f2ffae4f
  releases:
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/link/checks/0..2:
      - holds: allows('node1', '192.168.90.120', 7788) && allows('node2', '192.168.90.110', 7788)
        otherwise:
          ko: 상대의 DRBD가 접속할 수 없는 노드가 있습니다.
          en: One of the nodes doesn't let its peer's DRBD connect.
    lab/promises: null
- revision: d6f5121b1049937b
  releases:
    - 0.10.0
  changes:
    lab/goals/recover/checks/4..5: []
    lab/goals/prevent/checks/2/probe/run: config=$(drbdadm dump all); value() { local pattern=".*[[:space:]]$1[[:space:]]+\"?([^\";[:space:]]+)"; [[ $config =~ $pattern ]] && found=${BASH_REMATCH[1]}; }; calls() { value $1 && test -x "$found" && { [[ $(readlink -f $found) == */drbd/$2* ]] || grep -q "^[^#]*/$2" $found || cmp -s $found /usr/lib/drbd/$2.9.sh; }; }; value fencing && [[ $found == resource-* ]] && calls fence-peer crm-fence-peer && { calls unfence-peer crm-unfence-peer || calls after-resync-target crm-unfence-peer; }
- revision: 02bd6c3024b5d259
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/prevent/checks/2/probe/run: value() { drbdadm dump all | tr -d '";' | awk -v key=$1 '$1 == key {last = $2} END {print last}'; }; calls() { handler=$(value $1); test -x "$handler" && { readlink -f $handler; cat $handler; } | grep -q "^[^#]*/$2"; }; value fencing | grep -q resource- && calls fence-peer crm-fence-peer && { calls unfence-peer crm-unfence-peer || calls after-resync-target crm-unfence-peer; }
- revision: e18efaafa711cf5a
  releases:
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 6
    lab/goals/recover/checks/6..7:
      - each:
          - node1
          - node2
        mayRun:
          resource: web
          on: $node
    lab/goals/prevent/checks/1/holds: machines.$node.drbd.options.r0['fence-peer'].matches('^/usr/lib/drbd/crm-fence-peer(\\.9)?\\.sh( |$)') && machines.$node.drbd.options.r0.exists(name, name in ['unfence-peer', 'after-resync-target'] && machines.$node.drbd.options.r0[name].matches('^/usr/lib/drbd/crm-unfence-peer(\\.9)?\\.sh( |$)'))
    lab/goals/prevent/checks/2..3:
      - each:
          - node1
          - node2
        probe:
          machine: $node
          run: drbdadm dump all | awk '{set[$1] = $2} END {exit !(set["fencing"] ~ /resource-/ && set["fence-peer"] ~ /crm-fence-peer/ && (set["unfence-peer"] ~ /crm-unfence-peer/ || set["after-resync-target"] ~ /crm-unfence-peer/))}'
        otherwise:
          ko: $node의 설정 파일에 정책이나 핸들러가 없어서 DRBD가 다음에 시작할 때 사라집니다.
          en: The configuration files on $node lack the policy or a handler, which is lost when DRBD next starts.
    lab/goals/fencing/text/ko: 노드 펜싱과 모니터를 그대로 유지합니다.
    lab/goals/fencing/text/en: Node fencing and the monitors stay in place.
    lab/goals/fencing/checks/0/reviewed/1..1:
      - fencing-not-required
      - quorum-ignored
      - no-fence-device
      - node-not-covered
      - fence-device-disabled
      - fence-device-pretends
      - no-monitor
      - role-not-monitored
- revision: 5caebfad906f53a7
  releases:
    - 0.6.0
  changes:
    lab/goals/split/checks/1..2:
      - holds: file(runs('fs'), '/var/www/html/orders/1004') != ''
        otherwise:
          ko: 사이트에 orders/1004 파일이 없습니다.
          en: The site has no file orders/1004.
    lab/goals/recover/text/ko: 미러가 다시 동기화되었고, 사이트에 주문 네 건이 모두 있습니다.
    lab/goals/recover/text/en: The mirror is in sync again, and the site has all four orders.
    lab/goals/recover/checks/4..5: []
    lab/goals/prevent/text/ko: 복제가 끊기면 낡은 사본의 승격을 막고, 동기화가 끝나면 다시 허용합니다.
    lab/goals/prevent/text/en: When replication fails, the stale copy is barred from promotion until it has caught up.
    lab/goals/prevent/checks/2..3: []
    lab/goals/5..6: []
    lab/goals/orders/checks/0..1:
      - holds: runs('fs') == '' || !('r0' in machines[runs('fs')].drbd.replicating) || (file(runs('fs'), '/var/www/html/orders/1002').contains('58213') && file(runs('fs'), '/var/www/html/orders/1003').contains('90477'))
        otherwise:
          ko: 그 주문이 있던 사본을 덮어썼습니다. 따로 저장해 둔 것이 없다면 실행 취소하십시오.
          en: The copy that had them was overwritten. Unless you have saved them elsewhere, undo.
