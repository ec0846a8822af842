- common: shared-initiator-name
  explains: [acls, disks]
  attempts:
    - from: wrong/one-name.sh

- when: "file('node4', '/etc/target/saveconfig.json').contains('\"generate_node_acls\": 1')"
  ko: >-
    모든 이니시에이터를 허용하면 로그인 거부가 사라집니다.
    그러나 포털에 닿는 어떤 머신이든 클러스터의 디스크에 접근할 수 있게 됩니다.
    노드마다 ACL을 만들어 허용하십시오.
  en: >-
    Admitting every initiator makes a refused login go away.
    But any machine that reaches the portal can then get at the cluster's disks.
    Admit each node by an ACL of its own.
  explains: [acls]
  attempts:
    - append: |
        node4# targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1 set attribute generate_node_acls=1
        node4# targetcli saveconfig

- common: target-not-saved
  explains: [boot, storage-reboot]
  attempts:
    - without: saveconfig

- common: target-not-restored
  explains: [boot, storage-reboot]
  attempts:
    - without: enable target

- common: runtime-firewall
  explains: [boot, storage-reboot]
  attempts:
    - from: wrong/runtime-firewall.sh

- review: volatile-storage
  command: ramdisk create
  ko: >-
    램디스크도 다른 백스토어처럼 작동하고 파일도 필요 없습니다.
    그러나 데이터가 메모리에만 있어 서버가 재부팅되면 사라집니다.
    데이터는 파일이나 디스크에 두십시오.
  en: >-
    A ramdisk works like any other backstore, and needs no file.
    But its data is only in memory, and is gone when the server reboots.
    Keep the data in a file or on a disk.
  explains: [boot, storage-reboot]
  attempts:
    - from: wrong/ramdisk.sh
