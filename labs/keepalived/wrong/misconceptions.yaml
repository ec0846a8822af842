- when: >-
    ['node1', 'node2'].exists(n, machines[n].units.keepalived.active
    && file(n, '/etc/keepalived/keepalived.conf').contains('vrrp_instance')
    && !file(n, '/etc/keepalived/keepalived.conf').contains('track_')
    && !file(n, '/etc/keepalived/keepalived.conf').contains('include'))
  ko: >-
    서비스에 장애가 나면 keepalived가 주소를 옮겨 줄 것 같습니다.
    그러나 인스턴스가 검사를 추적하지 않으면, HAProxy가 멈춘 마스터도 주소를 계속 가집니다.
    인스턴스가 HAProxy를 추적하게 하십시오.
  en: >-
    keepalived seems to move the address whenever the service fails.
    But unless the instance tracks a check, a master whose HAProxy has stopped keeps the address.
    Have the instance track HAProxy.
  explains: [serve]
  attempts:
    - from: wrong/no-tracking.sh

- when: >-
    ['node1', 'node2'].all(n, machines[n].units.keepalived.active)
    && file('node1', '/etc/keepalived/keepalived.conf').matches(r'virtual_router_id\s+51\b') != file('node2', '/etc/keepalived/keepalived.conf').matches(r'virtual_router_id\s+51\b')
  ko: >-
    ID는 노드마다 달라야 한다고 생각하기 쉽습니다.
    그러나 `virtual_router_id`는 마스터 하나를 뽑는 그룹의 번호여서, 값이 다르면 두 노드가 모두 마스터가 됩니다.
    두 노드에 같은 값을 쓰십시오.
  en: >-
    An ID sounds like something that each node has for itself.
    But `virtual_router_id` names the group that elects one master, so with two IDs both nodes are masters.
    Use the same one on both.
  explains: [elect, split, serve]
  attempts:
    - from: wrong/other-router-id.sh

- when: >-
    file('node1', '/etc/keepalived/keepalived.conf').matches(r'weight\s+-[1-4]?\d\b')
    && file('node1', '/etc/keepalived/keepalived.conf').matches(r'priority\s+150\b')
    && file('node2', '/etc/keepalived/keepalived.conf').matches(r'priority\s+100\b')
  ko: >-
    음수 `weight`를 주면 장애가 난 마스터가 물러날 것 같습니다.
    그러나 우선순위를 낮출 뿐이고, 낮춘 값도 백업보다 높습니다.
    우선순위 차이보다 크게 하거나 `weight`를 빼십시오.
  en: >-
    A negative `weight` seems to make a failing master step down.
    But it only lowers the priority, which is still higher than the backup's.
    Make it exceed the gap, or leave it out.
  explains: [serve]
  attempts:
    - from: wrong/small-weight.sh

- common: started-not-enabled
  when: >-
    ['node1', 'node2'].exists(n, machines[n].units.haproxy.active && !machines[n].units.haproxy.enabled)
  explains: [proxy]
  attempts:
    - append: node2# systemctl disable haproxy

- common: firewall-stopped
  when: "['node1', 'node2'].exists(n, !machines[n].units.firewalld.active && !files(n, '/etc/firewalld/zones').matches('vrrp|112'))"
  explains: [power-cut]
  attempts:
    - without: firewall-cmd --reload
      replace: {firewall-cmd --permanent --add-protocol=vrrp: systemctl stop firewalld}
