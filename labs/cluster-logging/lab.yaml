# The checks empty a log in a copy, give the running daemon something to report, and look for the new line.
id: cluster-logging
title: {ko: 로그를 남기지 않는 클러스터, en: The cluster that kept no logs}
duration: 20
difficulty: intermediate
world: after-practice-pair
machines: [node1, node2, host]

goals:
  - id: corosync
    text: {ko: Corosync가 /var/log/cluster/membership.log와 저널에 기록합니다., en: Corosync logs to /var/log/cluster/membership.log and to the journal.}
    checks:
      - each: &nodes [node1, node2]
        probe:
          machine: $node
          run: |
            log=/var/log/cluster/membership.log
            test -f $log && : > $log && sleep 1 && since=$(date '+%F %T') && pkill -x corosync && sleep 0.5 &&
              grep -F '[SERV' $log && journalctl -t corosync --since "$since" | grep -F '[SERV'
        otherwise:
          ko: 복사본에서 $node의 Corosync를 중지해 보았지만 파일과 저널 중 적어도 한쪽에 기록되지 않았습니다.
          en: Corosync on $node was stopped in a copy, and the file or the journal has no word of it.
      - each: *nodes
        probe:
          machine: $node
          run: corosync-cmapctl | grep -E 'logger_subsys.*(to_(syslog|logfile) .* = (off|no)|_priority .* = (warning|err|crit|alert|emerg))'
          status: 1
        otherwise:
          ko: $node에서 Corosync의 일부 서브시스템이 파일이나 저널에 기록하지 않습니다.
          en: On $node, a subsystem of Corosync keeps its notices from the file or the journal.
      # Copies that were edited by hand may differ in their spacing, comments and order.
      - probe:
          machine: node1
          run: |
            settings() { tr -d ' \t' | grep '^[^#]' | sort -u; }
            other=$(pcs cluster corosync node2) || exit 0
            test "$(echo "$other" | settings)" = "$(settings < /etc/corosync/corosync.conf)"
        otherwise: {ko: node1과 node2의 corosync.conf 설정이 서로 다릅니다., en: corosync.conf has different settings on node1 and node2.}

  - id: pacemaker
    text: {ko: Pacemaker가 노드 이름을 딴 파일과 저널에 기록합니다., en: 'Pacemaker logs to a file named after its node, and to the journal.'}
    settling: '!idle'
    checks:
      - each: *nodes
        probe:
          machine: $node
          run: |
            mark=check-$(date +%s%N)
            attrd_updater -n $mark -U 1 && sleep 1 &&
              grep $mark /var/log/pacemaker/$node.log && journalctl -t pacemaker-attrd | grep $mark
        otherwise:
          ko: 복사본에서 $node의 노드 속성을 바꿔 보았지만 /var/log/pacemaker/$node.log 파일과 저널 중 적어도 한쪽에 기록되지 않았습니다.
          en: An attribute of $node was changed in a copy, and /var/log/pacemaker/$node.log or the journal has no word of it.

  - id: cause
    text:
      ko: 백업이 시작되면 node1의 Corosync가 토큰이 오지 않는다고 경고합니다. 첫 경고에 적힌 시간은 몇 밀리초입니까? 숫자만 적습니다.
      en: During the backup, Corosync on node1 warns that the token is missing. For how many milliseconds, according to its first warning? Give only the number.
    checks:
      - holds: file('node1', '/var/log/cluster/membership.log').contains('Token has not been received')
        otherwise: {ko: node1의 membership.log에 아직 그 경고가 없습니다. 로그를 설정한 뒤 백업을 실행합니다., en: membership.log on node1 has no such warning yet. Run the backup once the log is set up.}
      # Anyone can write to the file, but the journal knows which unit a line came from.
      - probe: {machine: node1, run: journalctl -u corosync | grep 'Token has not been received'}
        otherwise: {ko: node1의 저널에는 Corosync가 남긴 그 경고가 없습니다. 로그를 설정한 뒤 백업을 실행합니다., en: The journal of node1 has no such warning from Corosync. Run the backup once the log is set up.}
      - answer: '2250'
        otherwise: {ko: node1의 로그에서 백업이 시작된 뒤의 첫 TOTEM 메시지를 찾습니다., en: 'In the logs of node1, find the first TOTEM message after the backup began.'}

  - id: safe
    guard: true
    text: {ko: 작업하는 내내 클러스터가 실행됩니다., en: The cluster keeps running throughout.}
    checks:
      - always: "['node1', 'node2'].exists(n, machines[n].cluster.running && machines[n].units.pacemaker.active)"
        otherwise: {ko: 두 노드 모두에서 클러스터가 중지되었습니다., en: The cluster was stopped on both nodes.}

hints:
  - goal: corosync
    nudge: {ko: 두 노드에서 corosync.conf의 logging 섹션을 읽어 봅니다., en: Read the logging section of corosync.conf on both nodes.}
    diagnosis:
      ko: to_syslog, to_logfile, logfile이 모두 필요합니다. 파일을 다른 노드에 복사하고 Corosync가 다시 읽게 합니다.
      en: It needs to_syslog, to_logfile and logfile. Then copy the file to the other node, and have Corosync reload it.
    command:
      machine: node1
      type: >-
        sed -i '/^logging/,/^}/d' /etc/corosync/corosync.conf;
        printf 'logging {\n    to_syslog: yes\n    to_logfile: yes\n    logfile: /var/log/cluster/membership.log\n    timestamp: on\n}\n' >> /etc/corosync/corosync.conf;
        pcs cluster sync; pcs cluster start --all --wait; pcs cluster reload corosync
  - goal: pacemaker
    each: *nodes
    when: >-
      !file('$node', '/var/log/pacemaker/$node.log').contains('pacemaker-attrd')
      || file('$node', '/etc/sysconfig/pacemaker').matches('\nPCMK_log(facility=none|priority)')
    nudge: {ko: $node에서 /etc/sysconfig/pacemaker의 끝부분을 읽어 봅니다., en: Read the end of /etc/sysconfig/pacemaker on $node.}
    diagnosis: &restart
      ko: PCMK_logfile은 파일을 정하고 PCMK_logfacility=none은 저널 기록을 끕니다. Pacemaker는 시작할 때만 이 설정을 읽습니다.
      en: PCMK_logfile names the file, and PCMK_logfacility=none silences the journal. Pacemaker reads them only when it starts.
    command:
      machine: $node
      type: >-
        sed -i '/^PCMK_log/d' /etc/sysconfig/pacemaker; echo PCMK_logfile=/var/log/pacemaker/$node.log >> /etc/sysconfig/pacemaker;
        pcs cluster stop; pcs cluster start --wait
  - goal: pacemaker
    nudge: {ko: 설정을 바꾼 뒤 Pacemaker를 다시 시작했습니까?, en: Has Pacemaker been restarted since the change?}
    diagnosis: *restart
    command: {machine: node1, type: 'pcs cluster start --all --wait; for n in node1 node2; do pcs cluster stop $n; pcs cluster start $n --wait; sleep 15; done'}
  - goal: cause
    when: "!file('node1', '/var/log/cluster/membership.log').contains('Token has not been received')"
    nudge: {ko: 로그를 설정한 뒤에 백업을 실행했습니까?, en: Has the backup run since you set up the log?}
    diagnosis: {ko: 로그를 켜기 전의 일은 기록되어 있지 않습니다., en: Nothing from before the log was switched on is in it.}
    command: {machine: host, type: nightly-backup; sleep 40}
  - goal: cause
    nudge: {ko: host에서 nightly-backup을 실행한 뒤 node1의 membership.log를 읽습니다., en: 'Run nightly-backup on host, then read membership.log on node1.'}
    diagnosis: {ko: 백업이 머신을 일시 정지하므로 토큰이 돌아오지 않고 node2가 펜싱됩니다., en: "The backup pauses the machine, so the token doesn't return, and node2 is fenced."}
    command: {machine: host, type: nightly-backup; sleep 40; lab answer cause 2250}

exam:
  - id: node1
    title: {ko: node1을 재부팅한 뒤 node2가 멈춥니다., en: 'node1 reboots, and then node2 hangs.'}
    weight: 1
    do:
      - reboot: node1
      - wait: 90
      - run: {machine: node1, command: truncate -s 0 /var/log/cluster/membership.log /var/log/pacemaker/node1.log}
      - fault: {kind: power, machine: node2, action: freeze}
    expect:
      - within: 60
        probe: {machine: node1, run: "grep 'new membership' /var/log/cluster/membership.log && grep 'node2 was terminated' /var/log/pacemaker/node1.log"}
        text: {ko: 두 파일에 멤버십 변경과 펜싱이 기록됩니다., en: The files record the new membership and the fencing.}
      - within: 60
        probe: {machine: node1, run: "journalctl --since=-60s | grep -E 'new membership|was terminated'", shows: 'new membership[\s\S]*was terminated'}
        text: {ko: 저널에도 둘 다 기록됩니다., en: The journal records both too.}
  - id: node2
    title: {ko: node2를 재부팅한 뒤 node1이 멈춥니다., en: 'node2 reboots, and then node1 hangs.'}
    weight: 1
    do:
      - reboot: node2
      - wait: 90
      - run: {machine: node2, command: truncate -s 0 /var/log/cluster/membership.log /var/log/pacemaker/node2.log}
      - fault: {kind: power, machine: node1, action: freeze}
    expect:
      - within: 60
        probe: {machine: node2, run: "grep 'new membership' /var/log/cluster/membership.log && grep 'node1 was terminated' /var/log/pacemaker/node2.log"}
        text: {ko: 두 파일에 멤버십 변경과 펜싱이 기록됩니다., en: The files record the new membership and the fencing.}
      - within: 60
        probe: {machine: node2, run: "journalctl --since=-60s | grep -E 'new membership|was terminated'", shows: 'new membership[\s\S]*was terminated'}
        text: {ko: 저널에도 둘 다 기록됩니다., en: The journal records both too.}
