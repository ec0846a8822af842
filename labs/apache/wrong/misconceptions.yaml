- common: service-enabled
  explains: [prepared]
  attempts:
    - append: node1# systemctl enable httpd

- common: fstab
  explains: [prepared, reboot, weaknesses]
  attempts:
    - from: wrong/fstab.sh

- common: selinux-off
  explains: [selinux]
  attempts:
    - from: wrong/permissive.sh

- when: cib('node1', "//rsc_colocation[@score < 0][@score > -1000000]") && !apart('web_group', 'ha_httpd')
  ko: >-
    큰 음수 점수면 두 사이트가 떨어져 있을 것 같습니다.
    그러나 유한한 코로케이션 점수는 선호일 뿐이어서 다른 점수에 밀릴 수 있습니다.
    같은 노드를 확실히 막는 것은 `-INFINITY`뿐입니다.
  en: >-
    A large negative score seems enough to keep the two sites apart.
    But a finite colocation score is only a preference, which other scores can outweigh.
    Only `-INFINITY` rules a shared node out.
  explains: [service, apart]
  attempts:
    - replace:
        score=-INFINITY: score=-1000
