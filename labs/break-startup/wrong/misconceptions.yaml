- common: fencing-off
  explains: [repaired, search, weaknesses]
  attempts:
    - replace:
        startup-fencing=true: stonith-enabled=false

- when: >-
    seconds(property('dc-deadtime')) > 20
  review: startup-fencing-off
  ko: >-
    `dc-deadtime`을 늘리면 부팅한 노드가 상대를 충분히 기다릴 것 같습니다.
    그러나 corosync가 죽은 노드는 기다려도 나타나지 않고, 그동안에도 서비스를 실행하고 있을 수 있습니다.
    보이지 않는 노드를 펜싱하도록 `startup-fencing`을 켜십시오.
  en: >-
    A longer `dc-deadtime` seems to give the other node enough time to appear.
    But a node whose corosync has died doesn't appear, and may still be running the service.
    Turn `startup-fencing` on, so that an unseen node is fenced.
  explains: [search, weaknesses]
  attempts:
    - from: wrong/longer-wait.sh
