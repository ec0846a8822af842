- when: >-
    resources('systemd:mariadb|service:mariadb|mariadb.service|heartbeat:mysql').exists(server,
    waitsFor('Filesystem directory=/var/lib/mysql', server.id))
  ko: >-
    마운트를 클러스터에 추가하면 MariaDB가 그 볼륨을 쓸 것 같습니다.
    그러나 지금 순서로는 마운트가 MariaDB를 기다리므로, MariaDB는 볼륨 없이 시작됩니다.
    MariaDB를 마운트 뒤에 두십시오. 그룹은 나열된 순서대로 시작합니다.
  en: >-
    Once the cluster has the mount, MariaDB seems to be on the volume.
    But in this order the mount waits for MariaDB, which is started without its volume.
    Put MariaDB after the mount: a group starts in the order of its members.
  explains: [service, volume]
  attempts:
    - from: wrong/server-first.sh

- when: >-
    resources('Filesystem directory=/var/lib/mysql').exists(r,
    lvm('node1').vgs.exists(vg, r.parameters.device.startsWith('/dev/' + vg + '/')
    && resources('LVM-activate').all(other, other.parameters.vgname != vg && other.parameters.vgname in lvm('node1').vgs)))
  ko: >-
    논리 볼륨은 만든 노드에서 곧바로 마운트되므로 `Filesystem` 리소스만 있으면 된다고 생각하기 쉽습니다.
    그러나 이 리소스는 마운트만 할 뿐, 넘겨받는 노드에서 볼륨 그룹을 활성화하지 않습니다.
    그 앞에 `LVM-activate` 리소스를 두십시오.
  en: >-
    A logical volume mounts at once where it was made, so a `Filesystem` resource seems enough.
    But that only mounts, and doesn't activate the volume group on a node that takes over.
    Put an `LVM-activate` resource before it.
  explains: [volume]
  attempts:
    - without: create db_lvm

- common: unlabelled-database
  explains: [service, volume]
  attempts:
    - without: [restorecon, cp -a]
