- common: shared-initiator-name
  explains: [acls, disks]
  attempts:
    - replace:
        InitiatorName=iqn.2023-02.com.example:node$i: InitiatorName=iqn.2023-02.com.example:node1

- common: target-not-saved
  explains: [boot, storage-reboot]
  attempts:
    - without: saveconfig

- common: not-enabled-at-boot
  explains: [boot, cold-restart]
  attempts:
    - replace:
        ' --enable --start': ' --start'

- when: machines.node2.cluster.configured
  ko: >-
    node2에도 pcs가 있으니 노드로 넣어도 될 것 같습니다.
    그러나 node2는 디스크를 제공하므로, 펜싱되면 모든 노드가 디스크를 잃습니다.
    스토리지 서버는 클러스터에 넣지 마십시오.
  en: >-
    node2 has pcs too, so it looks like one more node.
    But it serves the disks, and fencing it would take them from every node.
    Keep the storage server out of the cluster.
  explains: [cluster]
  attempts:
    - from: wrong/other-nodes.sh

- common: open-target
  explains: [acls]
  attempts:
    - append: |
        node2# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1 set attribute generate_node_acls=1
        node2# targetcli saveconfig

- common: target-not-restored
  explains: [boot, storage-reboot]
  attempts:
    - append: node2# systemctl disable target

- common: runtime-firewall
  when: >-
    'iscsi-target' in machines.node2.firewall.runtime && !('iscsi-target' in machines.node2.firewall.permanent)
  explains: [boot, storage-reboot]
  attempts:
    - append: node2# firewall-cmd --permanent --remove-service=iscsi-target
