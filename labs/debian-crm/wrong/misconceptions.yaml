- common: equal-delays
  explains: [fencing]
  attempts:
    - replace:
        pcmk_host_list=node2: pcmk_host_list=node2 pcmk_delay_base=5s

- common: delay-for-node2
  explains: [fencing]
  attempts:
    - replace:
        ' pcmk_delay_base=5s': ''
        pcmk_host_list=node2: pcmk_host_list=node2 pcmk_delay_base=5s

- common: random-delay
  explains: [fencing]
  attempts:
    - replace:
        pcmk_delay_base: pcmk_delay_max

- common: no-delay
  when: resources('stonith').all(d, 'password' in d.parameters && d.parameters.password == 'centos')
  explains: [fencing]
  attempts:
    - replace:
        ' pcmk_delay_base=5s': ''

- common: fencing-off
  explains: [fencing, failover]
  attempts:
    - append: node1# crm configure property stonith-enabled=false

- when: "['node1', 'node2'].exists(n, machines[n].units.apache2.enabled)"
  ko: >-
    Debian에서는 설치한 서비스가 부팅할 때 시작되는 것이 보통입니다.
    하지만 그렇게 하면 systemd가 클러스터의 결정과 상관없이 그 노드에서 Apache를 시작합니다.
    유닛을 disable하고 클러스터만 시작하게 하십시오.
  en: >-
    An installed service that starts at boot is normal on Debian.
    But systemd then starts Apache on that node whatever the cluster has decided.
    Disable the unit, and let only the cluster start it.
  explains: [apache]
  attempts:
    - without: disable --now
