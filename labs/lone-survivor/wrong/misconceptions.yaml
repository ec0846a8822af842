- when: same(option('stonith-enabled'), 'false')
  ko: >-
    복구를 막는 것이 펜싱이므로 펜싱을 끄면 된다고 생각하기 쉽습니다.
    하지만 그렇게 하면 node2는 지금도, 앞으로 통신이 끊길 때도 node1이 디스크를 쓰고 있는지와 상관없이 디스크를 가져갑니다.
    펜싱은 켜 둔 채 node1이 꺼졌는지 확인하고 클러스터에 알리십시오.
  en: >-
    Fencing is what blocks the recovery, so turning it off seems to be the way out.
    But node2 then takes the disk whether or not node1 still has it, now and after every later split.
    Keep fencing on: make sure that node1 is off, and tell the cluster so.
  explains: ['off', takeover, waiting, unblocked, once, safe, alone]
  attempts:
    - from: wrong/no-fencing.sh

- when: >-
    (reached('takeover') || runs('orders') == 'node2') && wasBroken("!('sdb' in machines.node1.mounted
    && 'sdb' in machines.node2.mounted)")
  command: confirm
  ko: >-
    응답이 없거나 일시 정지된 노드는 죽은 것이나 다름없어 보입니다.
    그러나 node1이 아직 디스크를 마운트하고 있을 때 클러스터가 확인 명령을 믿고 node2에서도 마운트했습니다.
    전원을 끊고 꺼진 것을 본 뒤에 확인 명령을 내리십시오.
  en: >-
    A node that is silent, or only paused, looks as good as dead.
    But node1 still had the disk mounted when the cluster, taking your word, mounted it on node2 too.
    Cut the power and check it before you confirm.
  explains: ['off', takeover, once]
  attempts:
    - from: wrong/not-dead.sh
    - from: wrong/suspended.sh

- common: quorum-ignored
  explains: [waiting, unblocked, safe, alone]
  attempts:
    - from: wrong/ignore-quorum.sh

- when: "['node1', 'node2'].exists(n, file(n, '/etc/corosync/corosync.conf').matches(r'\\n\\s*wait_for_all:\\s*0'))"
  ko: >-
    살아남은 노드를 기다리게 하는 것이 `wait_for_all`이므로 끄면 된다고 생각하기 쉽습니다.
    하지만 그렇게 하면 혼자 부팅한 노드가 상대가 서비스를 실행 중인지 모른 채 쿼럼을 얻습니다.
    옵션은 그대로 두고 이번 대기만 해제하십시오.
  en: >-
    `wait_for_all` keeps the survivor waiting, so turning it off seems to be the cure.
    But a node that boots alone then has quorum, without knowing whether the other is running the service.
    Leave it on, and cancel the wait just this once.
  explains: [waiting, unblocked, safe, alone]
  attempts:
    - from: wrong/no-waiting.sh
