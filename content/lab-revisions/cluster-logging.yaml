# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: f75633915d29ce65
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: cluster-logging
    format: 12
    title:
      ko: 로그를 남기지 않는 클러스터
      en: The cluster that kept no logs
    world: after-practice-pair
    machines:
      - node1
      - node2
      - host
    goals:
      - id: corosync
        text:
          ko: Corosync가 /var/log/cluster/membership.log와 저널에 기록합니다.
          en: Corosync logs to /var/log/cluster/membership.log and to the journal.
        checks:
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: |
                log=/var/log/cluster/membership.log
                test -f $log && : > $log && sleep 1 && since=$(date '+%F %T') && pkill -x corosync && sleep 0.5 &&
                  grep -F '[SERV' $log && journalctl -t corosync --since "$since" | grep -F '[SERV'
            otherwise:
              ko: 복사본에서 $node의 Corosync를 중지해 보았지만 파일이나 저널에 기록되지 않았습니다.
              en: Corosync on $node was stopped in a copy, and the file or the journal has no word of it.
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: corosync-cmapctl | grep -E 'logger_subsys.*(to_(syslog|logfile) .* = (off|no)|_priority .* = (warning|err|crit|alert|emerg))'
              status: 1
            otherwise:
              ko: $node에서 Corosync의 일부 서브시스템이 파일이나 저널에 기록하지 않습니다.
              en: On $node, a subsystem of Corosync keeps its notices from the file or the journal.
          - probe:
              machine: node1
              run: |
                settings() { tr -d ' \t' | grep '^[^#]' | sort -u; }
                other=$(pcs cluster corosync node2) || exit 0
                test "$(echo "$other" | settings)" = "$(settings < /etc/corosync/corosync.conf)"
            otherwise:
              ko: node1과 node2의 corosync.conf 설정이 서로 다릅니다.
              en: corosync.conf has different settings on node1 and node2.
      - id: pacemaker
        text:
          ko: Pacemaker가 노드 이름을 딴 파일과 저널에 기록합니다.
          en: Pacemaker logs to a file named after its node, and to the journal.
        settling: "!idle"
        checks:
          - each:
              - node1
              - node2
            probe:
              machine: $node
              run: |
                mark=check-$(date +%s%N)
                attrd_updater -n $mark -U 1 && sleep 1 &&
                  grep $mark /var/log/pacemaker/$node.log && journalctl -t pacemaker-attrd | grep $mark
            otherwise:
              ko: 복사본에서 $node의 노드 속성을 바꿔 보았지만 /var/log/pacemaker/$node.log나 저널에 기록되지 않았습니다.
              en: An attribute of $node was changed in a copy, and /var/log/pacemaker/$node.log or the journal has no word of it.
      - id: cause
        text:
          ko: 백업이 시작되면 node1의 Corosync가 토큰이 오지 않는다고 경고합니다. 첫 경고에 적힌 시간은 몇 밀리초입니까? 숫자만 적습니다.
          en: During the backup, Corosync on node1 warns that the token is missing. For how many milliseconds, according to its first warning? Give only the number.
        checks:
          - holds: file('node1', '/var/log/cluster/membership.log').contains('Token has not been received')
            otherwise:
              ko: node1의 membership.log에 아직 그 경고가 없습니다. 로그를 설정한 뒤 백업을 실행합니다.
              en: membership.log on node1 has no such warning yet. Run the backup once the log is set up.
          - probe:
              machine: node1
              run: journalctl -u corosync | grep 'Token has not been received'
            otherwise:
              ko: node1의 저널에는 Corosync가 남긴 그 경고가 없습니다. 로그를 설정한 뒤 백업을 실행합니다.
              en: The journal of node1 has no such warning from Corosync. Run the backup once the log is set up.
          - answer: "2250"
            otherwise:
              ko: node1의 로그에서 백업이 시작된 뒤의 첫 TOTEM 메시지를 찾습니다.
              en: In the logs of node1, find the first TOTEM message after the backup began.
      - id: safe
        guard: true
        text:
          ko: 작업하는 내내 클러스터가 실행됩니다.
          en: The cluster keeps running throughout.
        checks:
          - always: "['node1', 'node2'].exists(n, machines[n].cluster.running && machines[n].units.pacemaker.active)"
            otherwise:
              ko: 두 노드 모두에서 클러스터가 중지되었습니다.
              en: The cluster was stopped on both nodes.
    exam:
      - id: node1
        title:
          ko: node1을 재부팅한 뒤 node2가 멈춥니다.
          en: node1 reboots, and then node2 hangs.
        weight: 1
        do:
          - reboot: node1
          - wait: 90
          - run:
              machine: node1
              command: truncate -s 0 /var/log/cluster/membership.log /var/log/pacemaker/node1.log
          - fault:
              kind: power
              machine: node2
              action: freeze
        expect:
          - within: 60
            probe:
              machine: node1
              run: grep 'new membership' /var/log/cluster/membership.log && grep 'node2 was terminated' /var/log/pacemaker/node1.log
            text:
              ko: 두 파일에 멤버십 변경과 펜싱이 기록됩니다.
              en: The files record the new membership and the fencing.
          - within: 60
            probe:
              machine: node1
              run: journalctl --since=-60s | grep -E 'new membership|was terminated'
              shows: new membership[\s\S]*was terminated
            text:
              ko: 저널에도 둘 다 기록됩니다.
              en: The journal records both too.
      - id: node2
        title:
          ko: node2를 재부팅한 뒤 node1이 멈춥니다.
          en: node2 reboots, and then node1 hangs.
        weight: 1
        do:
          - reboot: node2
          - wait: 90
          - run:
              machine: node2
              command: truncate -s 0 /var/log/cluster/membership.log /var/log/pacemaker/node2.log
          - fault:
              kind: power
              machine: node1
              action: freeze
        expect:
          - within: 60
            probe:
              machine: node2
              run: grep 'new membership' /var/log/cluster/membership.log && grep 'node1 was terminated' /var/log/pacemaker/node2.log
            text:
              ko: 두 파일에 멤버십 변경과 펜싱이 기록됩니다.
              en: The files record the new membership and the fencing.
          - within: 60
            probe:
              machine: node2
              run: journalctl --since=-60s | grep -E 'new membership|was terminated'
              shows: new membership[\s\S]*was terminated
            text:
              ko: 저널에도 둘 다 기록됩니다.
              en: The journal records both too.
  files:
    before.sh: |
      node1# pcs cluster enable --all; pcs cluster stop --all
      node1-2# sed -i 's/to_logfile: yes/to_logfile: no/; s/to_syslog: yes/to_syslog: no/; /^ *logfile:/d' /etc/corosync/corosync.conf
      node1-2# printf '\n# Saves disk space.\nPCMK_logfile=none\nPCMK_logfacility=none\n' >> /etc/sysconfig/pacemaker; rm -f /var/log/cluster/*.log /var/log/pacemaker/*.log
      node1# pcs cluster start --all --wait; crm_resource --wait
      host# printf '#!/bin/bash\necho Backing up node2...\nvirsh suspend node2 > /dev/null\nsleep 20\nvirsh resume node2 &> /dev/null\necho Done.\n' > /usr/local/bin/nightly-backup; chmod +x /usr/local/bin/nightly-backup
- revision: ba754d7d9760f34d
  releases:
    - 1.0.0
  changes:
    lab/format: 11
    lab/goals/corosync/checks/1..3: []
    lab/goals/cause/checks/0..2: []
- revision: 1bd7614b2d3a28c8
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/cause/text/ko: 백업 중에 node2가 재부팅되는 첫 원인은 무엇입니까?
    lab/goals/cause/text/en: What sets off the reboot of node2 during the backup?
    lab/goals/cause/checks/0..1:
      - answer: "'token-timeout'"
        otherwise:
          ko: node1의 로그에서 백업이 시작된 뒤의 첫 메시지를 찾습니다.
          en: In the logs of node1, find the first message after the backup began.
    lab/goals/cause/choices:
      - failed-stop
      - kernel-panic
      - monitor-timeout
      - token-timeout
- revision: 0f1c12ec8299770b
  releases:
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
- revision: ee61adf5bc75ba49
  releases:
    - 0.12.0
  changes:
    lab/goals/corosync/checks/0/probe/run: |
      log=/var/log/cluster/membership.log
      test -f $log && : > $log && sleep 1 && since=$(date '+%F %T') && pkill -x corosync && sleep 0.5 &&
        grep -F '[MAIN' $log && journalctl -t corosync --since "$since" | grep -F '[MAIN'
