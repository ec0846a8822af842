skill: fencing
minutes: 4
bases: [web]
title:
  ko: 리소스 장애에 펜싱할지 정하기
  en: Decide whether a failure fences
hint:
  ko: 동작(operation)마다 실패했을 때의 대응을 지정할 수 있습니다. 죽은 것을 알아채는 동작은 무엇입니까?
  en: Each operation can say what follows when it fails. Which operation notices a crash?
source: Pacemaker Explained, Operation Properties
touches: [fenced-nodes]
values:
  app: [tape-writer, settlement, journal-writer]
setup: a# pcs resource create {{app}} ocf:pacemaker:Dummy; pcs constraint location {{app}} prefers {{c}}=500
mayChange: ['{{app}} op monitor']
checks:
  - running: {resource: '{{app}}', on: '{{c}}'}

requirements:
  - id: fence
    explanation:
      ko: 모니터의 on-fail이 대응을 정합니다. 기본값 restart는 리소스를 재시작하고, fence는 노드를 펜싱합니다.
      en: The monitor's on-fail decides. The default restarts the resource, and fence fences its node.
    request:
      ko: "`{{app}}` 애플리케이션은 죽을 때 커널에 잠금을 남깁니다. 죽으면 클러스터가 2분 안에 그 노드를 펜싱하고 애플리케이션을 다시 시작하게 하십시오."
      en: >-
        When `{{app}}` crashes, it leaves locks behind in the kernel. Within two minutes of a crash, the cluster must fence its node
        and start it again.
    tolerated: [needless-fencing]
    checks:
      - after: &crash |
          c# rm /run/Dummy-{{app}}.state
          wait# 120
        holds: runs('{{app}}') != '' && (!machines.{{c}}.running || now - machines.{{c}}.bootedAt < 125.0)
        otherwise:
          ko: "{{app}} 리소스가 죽은 뒤 2분 안에 {{c}} 노드를 펜싱해서 복구하지 않았습니다."
          en: "Two minutes after {{app}} crashed, the cluster hadn't recovered it by fencing {{c}}."
      - holds: >-
          operations('{{app}}').filter(o, o.name == 'monitor' && seconds(o.interval) > 0).all(o, o['on-fail'] == 'fence') &&
          operations('{{app}}').filter(o, o.name == 'monitor' && seconds(o.interval) > 0).exists(o, seconds(o.interval) < 120)
        otherwise:
          ko: "{{app}} 리소스가 죽어도 그 노드가 2분 안에 펜싱된다는 보장이 없습니다."
          en: Nothing ensures that a crash of {{app}} gets its node fenced within two minutes.
    solutions:
      - a# pcs resource update {{app}} op monitor interval=10s on-fail=fence
      - |
        a# pcs resource op remove {{app}} monitor
        a# pcs resource op add {{app}} monitor interval=30s on-fail=fence
    mistake: a# pcs resource update {{app}} op stop on-fail=fence

  - id: wait
    explanation:
      ko: 모니터의 on-fail이 대응을 정합니다. 기본값 restart는 리소스를 재시작하고, block과 stop은 관리자를 기다립니다.
      en: The monitor's on-fail decides. The default restarts the resource, and block and stop wait for an administrator.
    setup: a# pcs resource update {{app}} op monitor interval=10s on-fail=fence
    request:
      ko: >-
        `{{app}}` 애플리케이션이 죽을 때마다 노드가 재부팅되어 증거가 사라집니다. 클러스터가 장애는 보고하되, 노드를 펜싱하지도 애플리케이션을 다시
        시작하지도 않게 하십시오.
      en: >-
        Whenever `{{app}}` crashes, its node reboots and the evidence is lost. The cluster must still report the failure, but neither
        fence the node nor start the application again anywhere.
    tolerated: [failure-not-recovered]
    checks:
      - each: nodes
        after: *crash
        probe: {machine: '{{node}}', run: 'test ! -e /run/Dummy-{{app}}.state && pcs status | grep -A9 "Failed Resource" | grep {{app}}'}
        otherwise:
          ko: "{{app}} 리소스가 죽은 뒤 장애가 보고된 채로 멈춰 있지 않았습니다."
          en: "After {{app}} crashed, it didn't stay down with its failure reported."
      - holds: operations('{{app}}').filter(o, o.name == 'monitor' && seconds(o.interval) > 0).all(o, o['on-fail'] in ['block', 'stop'])
        otherwise:
          ko: "어느 모니터가 장애를 발견하느냐에 따라 대응이 달라집니다."
          en: "What follows a crash depends on which monitor notices it."
    solutions:
      - a# pcs resource update {{app}} op monitor interval=10s on-fail=block
      - a# pcs resource update {{app}} op monitor interval=20s on-fail=stop
    mistake: a# pcs resource update {{app}} op monitor interval=10s on-fail=restart
