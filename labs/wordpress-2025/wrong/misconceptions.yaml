- when: >-
    size(resources('Filesystem directory=/var/lib/mysql')) == 0
    && resources('Filesystem').exists(r, r.parameters.device.matches('lv-+db')
    && !r.parameters.directory.startsWith('/var/lib')
    && !(file('node1', '/etc/my.cnf') + files('node1', '/etc/my.cnf.d')).contains(r.parameters.directory))
  ko: >-
    클러스터가 볼륨을 마운트하기만 하면 데이터베이스도 함께 옮겨질 것 같습니다.
    그러나 MariaDB의 기본 데이터 디렉터리는 `/var/lib/mysql`인데, 볼륨은 다른 곳에 마운트됩니다.
    볼륨을 그 디렉터리에 마운트하십시오.
  en: >-
    Once the cluster mounts the volume, the database seems to move with it.
    But by default MariaDB keeps its data in `/var/lib/mysql`, and the volume is mounted elsewhere.
    Mount it on that directory.
  explains: [database]
  attempts:
    - from: wrong/local-database.sh

- common: storage-not-ordered
  explains: [database, web]
  attempts:
    - append: node1# pcs resource group add www_group www_fs --before www_lvm

- common: unlabelled-database
  explains: [database]
  attempts:
    - without: restorecon -R /var/lib/mysql

- common: unlabelled-pages
  explains: [web]
  attempts:
    - without: restorecon -R /var/www/html
