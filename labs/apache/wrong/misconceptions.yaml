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

- common: finite-colocation
  when: cib('node1', "//rsc_colocation[@score < 0][@score > -1000000]") && !apart('web_group', 'ha_httpd')
  explains: [service, apart]
  attempts:
    - replace:
        score=-INFINITY: score=-1000

- when: >-
    runs('web_srv') != '' && runs('website') != '' && runs('web_srv') != runs('website')
    && !cib('node1', '//rsc_colocation')
    && ['node2', 'node3'].exists(n, preference(n, 'web_group') >= 0 && preference(n, 'ha_httpd') >= 0)
  ko: >-
    두 웹 사이트가 지금 다른 노드에 있으므로 떨어져 있는 것 같습니다.
    그러나 위치 제약 조건은 상대 그룹을 고려하지 않으므로, 페일오버하면 한 노드에서 만날 수 있습니다.
    코로케이션으로 떼어 놓으십시오.
  en: >-
    The two sites run on different nodes, so they seem to be kept apart.
    But location constraints ignore the other group, and a failover can bring both to one node.
    Separate them with a colocation.
  explains: [service, apart]
  attempts:
    - without: colocation

- common: runtime-firewall
  when: >-
    ['node1', 'node2', 'node3'].exists(n, 'http' in machines[n].firewall.runtime
    && !('http' in machines[n].firewall.permanent))
  explains: [prepared]
  attempts:
    - append: node1# firewall-cmd --permanent --remove-service=http

- common: firewall-stopped
  explains: [prepared]
  attempts:
    - append: |
        node1# firewall-cmd --permanent --remove-service=http
        node1# systemctl stop firewalld

- common: fencing-off
  explains: [fencing]
  attempts:
    - append: node1# pcs property set stonith-enabled=false

- common: monitors-disabled
  explains: [power, weaknesses]
  attempts:
    - append: node1# pcs resource update web_srv op monitor interval=10s enabled=false
