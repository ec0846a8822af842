- common: fencing-off
  explains: [sbd, trust, service, isolated]
  attempts:
    - from: wrong/off.sh

- when: >-
    file('node1', '/etc/sysconfig/sbd') != '' && ['node1', 'node2', 'node3'].exists(n, machines[n].units.sbd.enabled
    && !machines[n].units.sbd.active && machines[n].cluster.running && machines[n].units.pacemaker.active)
  ko: >-
    sbd를 enable하면 곧바로 켜질 것 같습니다.
    그러나 sbd는 클러스터와 함께 시작되므로, 클러스터가 계속 실행 중인 노드에서는 아직 워치독을 쓰지 않습니다.
    모든 노드에서 클러스터를 다시 시작하십시오.
  en: >-
    Enabling sbd sounds like turning it on.
    But it starts only together with the cluster, so on a node whose cluster kept running, nothing feeds a watchdog yet.
    Restart the cluster on all nodes.
  explains: [sbd, trust, service]
  attempts:
    - from: wrong/not-restarted.sh

- when: >-
    ['node1', 'node2', 'node3'].all(n, !machines[n].units.pacemaker.active)
    && file('node1', '/var/log/pacemaker/pacemaker.log').matches(r'stonith-watchdog-timeout \(\w+\) too short')
  command: stonith-watchdog-timeout
  ko: >-
    `stonith-watchdog-timeout`이 짧을수록 복구가 빨라질 것 같습니다.
    그러나 워치독이 노드를 리셋하기 전에 복구가 시작될 수 있으므로, Pacemaker가 이 값을 거부하고 종료했습니다.
    `SBD_WATCHDOG_TIMEOUT`보다 길게 설정하십시오.
  en: >-
    A shorter `stonith-watchdog-timeout` seems to speed up recovery.
    But recovery could then begin before the watchdog has reset the node, so Pacemaker has refused the value and shut down.
    Make it longer than `SBD_WATCHDOG_TIMEOUT`.
  explains: [trust]
  attempts:
    - without: stonith-watchdog
      append: node1# pcs property set stonith-watchdog-timeout=3 --force

- common: watchdog-not-trusted
  explains: [trust]
  attempts:
    - without: stonith-watchdog

- common: quorum-ignored
  explains: [safe, isolated]
  attempts:
    - append: node1# pcs property set no-quorum-policy=ignore
