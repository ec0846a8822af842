- when: >-
    machines.node1.sbd.timeout == 30 && size(machines.node1.sbd.disks) > 0
    && file('node1', '/etc/sysconfig/sbd').matches(r'(?m)^SBD_WATCHDOG_TIMEOUT=\W?[12]?\d\b')
  ko: >-
    `SBD_WATCHDOG_TIMEOUT`을 줄이면 워치독이 더 빨리 작동할 것 같습니다.
    그러나 디스크를 쓰는 sbd는 시작할 때 디스크 헤더에서 타임아웃을 읽으며, 지금도 30초를 쓰고 있습니다.
    헤더의 값이 맞아야 하고, 그 값은 클러스터를 다시 시작해야 적용됩니다.
  en: >-
    A lower `SBD_WATCHDOG_TIMEOUT` seems to make the watchdog act sooner.
    But with a disk, sbd reads that timeout from the disk's header when it starts, and it is still using 30 seconds.
    The header must have the right values, and they apply only after a restart of the cluster.
  explains: [search]
  attempts:
    - from: wrong/stonith-timeout.sh
      replace:
        pcs property set stonith-timeout=120: pcs cluster stop --all
      append: |
        node1-3# sed -i 's/^SBD_WATCHDOG_TIMEOUT=.*/SBD_WATCHDOG_TIMEOUT=5/' /etc/sysconfig/sbd
        node1# pcs cluster start --all --wait=200

- when: >-
    seconds(option('stonith-timeout')) > 60 && !same(option('stonith-enabled'), 'false')
    && ['node1', 'node2', 'node3'].all(n, machines[n].sbd.timeout == 30 && machines[n].sbd.disks == ['/dev/sdb'])
    && size(resources('stonith')) == 1 && size(resources('fence_sbd devices=/dev/sdb')) == 1
  ko: >-
    `stonith-timeout`을 늘리면 클러스터가 워치독을 더 오래 기다릴 것 같습니다.
    그러나 이 값은 펜싱에 걸리는 시간의 상한일 뿐이고, SBD는 `msgwait`가 지나면 성공을 보고합니다.
    디스크 헤더의 `msgwait`가 워치독 타임아웃의 두 배인지 확인하십시오.
  en: >-
    A longer `stonith-timeout` seems to make the cluster wait for the watchdog.
    But it only limits how long fencing may take, and SBD reports success as soon as `msgwait` has passed.
    Check that `msgwait`, in the disk's header, is twice the watchdog's timeout.
  explains: [search]
  attempts:
    - from: wrong/stonith-timeout.sh
