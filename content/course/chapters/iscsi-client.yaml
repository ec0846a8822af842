after: target
text:
  - ko: 노드마다 **자기만의** 이름을 주고, 타깃을 검색한 뒤 로그인합니다. 다음 부팅부터는 iscsi.service가 로그인하고, 끊긴 연결은 iscsid가 되살립니다.
    en: Give each node a name **of its own**, discover the target, and log in. From the next boot on iscsi.service logs in,
      and iscsid revives broken connections.
  - type: |
      node1-4# dnf -y install iscsi-initiator-utils; echo InitiatorName=iqn.2023-02.com.example:$(hostname -s).init > /etc/iscsi/initiatorname.iscsi; systemctl restart iscsid
      node1-4# iscsiadm -m discovery -t sendtargets -p 192.168.90.140; iscsiadm -m node --login
      node1# iscsiadm -m session; lsblk
  - ko: 로그에 연결 오류 1020이 되풀이되면 두 노드가 같은 이름으로 서로를 밀어내고 있는지 봅니다. iscsid를 멈추면 메시지만 사라집니다.
    en: If the log repeats connection error 1020, see whether two nodes with one name are pushing each other out. Stopping
      iscsid only silences the message.
explainers:
  - id: stale
    title: {ko: "디스크는 하나, 기억은 넷", en: "One disk, four memories"}
    after: iscsi-client
    story:
      ko: node1이 공유 디스크에 파티션을 만듭니다.
      en: node1 makes a partition on a shared disk.
    knob: {ko: 그다음에 하는 일, en: What is done next}
    play: |
      node1# parted --script /dev/sdb mklabel gpt mkpart primary 0% 100%
      {{knob}}
      wait# 45
      node2# ls /dev/sdb1
    question:
      ko: node2에 /dev/sdb1이 있습니까?
      en: Does node2 have a /dev/sdb1?
    gauge: {kind: works}
    settings:
      - value: node1# partprobe /dev/sdb
        gives: no
        because:
          ko: 커널마다 예전에 읽은 파티션 표를 기억합니다. node2에는 아무도 알려 주지 않았습니다.
          en: Each kernel remembers the table as it once read it. Nobody has told node2.
      - value: node2# partprobe /dev/sdb
        gives: yes
        because:
          ko: node2가 표를 다시 읽었습니다. node3과 node4는 아직 모릅니다.
          en: node2 has read the table again. node3 and node4 still don't know.
      - value: host# virsh reboot node2
        gives: yes
        because:
          ko: 부팅하면서 스스로 로그인하고 디스크를 새로 읽습니다.
          en: At boot it logs in by itself and reads the disk afresh.
