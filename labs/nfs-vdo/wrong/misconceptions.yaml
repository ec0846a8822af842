- common: address-before-export
  when: size(resources('exportfs')) > 0 && waitsFor('exportfs', 'IPaddr2 ip=192.168.90.250')
  explains: [group]
  attempts:
    - from: wrong/address-first.sh

- when: file('node4', '/proc/mounts').matches(' /mnt/vdo nfs.*[ ,]addr=192.168.90.1[123]0')
  ko: >-
    공유를 제공하는 노드는 자기 주소로도 응답합니다.
    그러나 그 주소는 페일오버 때 옮겨지지 않으므로, 클라이언트가 이전 노드만 기다리게 됩니다.
    가상 IP로 마운트하십시오.
  en: >-
    The node that serves the share answers at its own address too.
    But that address doesn't move in a failover, so the client is left waiting for the old node.
    Mount through the virtual IP.
  explains: [client]
  attempts:
    - from: wrong/node-address.sh

- common: service-enabled
  explains: [group, reboot, weaknesses]
  attempts:
    - append: node1-3# systemctl enable nfs-server

- common: firewall-stopped
  explains: [group]
  attempts:
    - append: |
        node2# firewall-cmd --permanent --remove-service={nfs,nfs3}
        node2# systemctl stop firewalld

- common: runtime-firewall
  when: >-
    ['node1', 'node2', 'node3'].exists(n, 'nfs' in machines[n].firewall.runtime
    && !('nfs' in machines[n].firewall.permanent))
  explains: [group]
  attempts:
    - append: node2# firewall-cmd --permanent --remove-service={nfs,nfs3}

- common: fencing-off
  explains: [group, fencing]
  attempts:
    - append: node1# pcs property set stonith-enabled=false
