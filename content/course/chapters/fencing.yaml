after: ha-rebuild
text:
  - ko: 펜스 장치가 없으면 클러스터는 리소스를 하나도 시작하지 않습니다. `fence_scsi`는 전원 대신 디스크를 빼앗습니다. 노드는 합류할 때 디스크에 키를 등록하고(**언펜싱**), 키가 지워지면 쓰지
      못합니다. 디스크는 모든 노드에서 같은 WWN으로 가리킵니다.
    en: "Without a fence device the cluster starts no resource at all. `fence_scsi` takes away the disks rather than the
      power: a joining node registers a key on them (**unfencing**), and one whose key is removed can't write. Name the
      disks by their WWNs, which are the same on every node."
  - type: |
      node1-4# dnf --enablerepo=highavailability -y install fence-agents-scsi
      node4# pcs stonith create scsi-shooter fence_scsi pcmk_host_list="$(echo node{1..4}.example.com)" devices=$(ls /dev/disk/by-id/wwn-* | paste -sd,) meta provides=unfencing --wait
      node4# sg_persist -k /dev/sdb
  - ko: 시험해 보지 않은 펜싱은 믿을 수 없습니다. 펜싱된 노드는 켜진 채 남으므로 직접 재부팅해서 다시 합류시킵니다.
    en: Trust no fencing that you haven't tried. The fenced node stays on, so reboot it yourself to bring it back.
  - type: |
      node4# pcs stonith fence node2.example.com; sg_persist -k /dev/sdb
      host# virsh reset node2
      node4# sleep 60; pcs status; journalctl -b -u corosync -n 10 --no-pager
explainers:
  - id: fence-first
    title: {ko: "펜싱이 먼저, 복구는 그다음", en: Fencing before recovery}
    after: web
    story:
      ko: web이 있는 node1이 전원을 잃습니다. 다음 후보는 node2이고, 펜스 장치의 올바른 암호는 centos입니다.
      en: node1, which has web, loses power. node2 is next in line. The right password of the fence device is centos.
    knob: {ko: 펜스 장치의 설정, en: Setting of the fence device}
    prepare: |
      node1# pcs stonith update kvm {{knob}}
    play: |
      host# virsh destroy node1
      wait# 40
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: password=centos
        gives: node2
        because:
          ko: 순서를 보십시오. 펜싱 성공이 확인된 뒤에야 web이 시작됩니다.
          en: "Watch the order: web starts only after the fencing is confirmed."
      - value: password=wrong
        gives: ""
        because:
          ko: node1은 실제로 꺼졌지만 증거가 없습니다. 클러스터는 데이터를 걸기보다 기다립니다.
          en: node1 really is off, but there is no proof. The cluster would rather wait than risk the data.
      - value: pcmk_host_list=node2,node3
        gives: ""
        because:
          ko: 장치는 멀쩡하지만 node1을 맡지 않습니다. 펜싱할 수 없으면 복구도 없습니다.
          en: The device is fine, but not in charge of node1. No fencing, no recovery.
  - id: keys
    title: {ko: 디스크의 키, en: Keys on the disk}
    after: fencing
    story:
      ko: 네 노드의 키가 fence_scsi로 등록되어 있습니다. 마지막에 node2가 디스크에 직접 씁니다.
      en: fence_scsi has registered the keys of four nodes. At the end node2 writes straight to the disk.
    knob: {ko: node1에서 입력하는 명령, en: Typed on node1}
    play: |
      node1# {{knob}}
      wait# 10
      node2# dd if=/dev/zero of=/dev/sdb bs=4k count=1 oflag=direct
    question:
      ko: 쓰기에 성공합니까?
      en: Does the write succeed?
    gauge: {kind: works}
    settings:
      - value: pcs stonith fence node2.example.com
        gives: no
        shows: Invalid exchange
        because:
          ko: node2는 켜져 있지만 키가 없어 타깃이 거절합니다.
          en: node2 is still on, but without its key the target refuses it.
      - value: pcs stonith fence node3.example.com
        gives: yes
        because:
          ko: node3의 키만 지워졌습니다.
          en: Only the key of node3 is gone.
      - value: pcs cluster stop node2.example.com
        gives: yes
        because:
          ko: 정상적으로 떠난 노드는 펜싱되지 않고 키도 남습니다.
          en: A node that leaves in good order isn't fenced, and keeps its key.
