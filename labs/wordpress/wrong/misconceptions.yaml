- common: service-enabled
  explains: [servers, group, weaknesses]
  attempts:
    - append: node1-3# systemctl enable mariadb

- common: fstab
  explains: [servers, group]
  attempts:
    - append: node1# echo '/dev/wp-vg/wp-lv /wp xfs defaults 0 0' >> /etc/fstab

- common: fencing-off
  explains: [cluster]
  attempts:
    - append: node1# pcs property set stonith-enabled=false

- common: runtime-firewall
  when: >-
    ['node1', 'node2', 'node3'].exists(n, 'http' in machines[n].firewall.runtime
    && !('http' in machines[n].firewall.permanent))
  explains: [servers]
  attempts:
    - append: node2# firewall-cmd --permanent --remove-service=http

- common: firewall-stopped
  explains: [servers]
  attempts:
    - append: |
        node2# firewall-cmd --permanent --remove-service=http
        node2# systemctl stop firewalld

- common: not-enabled-at-boot
  when: >-
    ['node1', 'node2', 'node3'].exists(n, machines[n].cluster.running && !machines[n].units.pacemaker.enabled)
  explains: [cluster, return]
  attempts:
    - append: node1# pcs cluster disable --all

- common: started-not-enabled
  when: >-
    size(resources('php-fpm') + resources('php-fpm.service')) == 0
    && ['node1', 'node2', 'node3'].exists(n, machines[n].units['php-fpm'].active && !machines[n].units['php-fpm'].enabled)
  explains: [servers]
  attempts:
    - append: node2# systemctl disable php-fpm

- common: system-id-too-late
  when: lvm('node1').systemId != '' && lvm('node1').vgs['wp-vg'].systemId == ''
  explains: [volume]
  attempts:
    - replace: {vgcreate --setautoactivation n: vgcreate --systemid '' --setautoactivation n}
