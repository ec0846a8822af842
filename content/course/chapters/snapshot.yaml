after: vm-image
text:
  - ko: 설정을 시작하기 전에 돌아올 지점을 만듭니다. 스냅샷은 머신 한 대만 되돌리므로, 클러스터를 만든 뒤에는 모든 노드를 함께 되돌려야 서로의 기억이 맞습니다. Hyper-V에서는 `Checkpoint-VM`이
      같은 일을 합니다.
    en: "Before you configure anything, make a point to return to. A snapshot takes back one machine only: once there is a
      cluster, revert all nodes together, or their memories won't match. On Hyper-V, `Checkpoint-VM` does the same."
  - type: |
      host# for n in node{1..4}; do virsh snapshot-create-as --domain $n --name $n-pcs-setup; done
      host# virsh snapshot-list node1
      host# virsh snapshot-revert --domain node1 --snapshotname node1-pcs-setup --running
explainers:
  - id: revert
    title: {ko: 무엇이 되돌아가는가, en: What is taken back}
    after: snapshot
    story:
      ko: 스냅샷을 만든 뒤에 node1에 파일을 씁니다.
      en: After the snapshots were taken, a file is written on node1.
    knob: {ko: 호스트에서 하는 일, en: Done on the host}
    play: |
      node1# echo work > note; sync
      host# {{knob}}
      wait# 30
      node1# cat note
    question:
      ko: 파일이 남아 있습니까?
      en: Is the file still there?
    gauge: {kind: works}
    settings:
      - value: virsh reset node1
        gives: yes
        because:
          ko: 리셋은 메모리만 지웁니다. 디스크에 쓴 것은 남습니다.
          en: A reset only clears the memory. What reached the disk stays.
      - value: virsh snapshot-revert node1 node1-pcs-setup
        gives: no
        shows: "note: No such file"
        because:
          ko: 디스크까지 그 순간으로 돌아갑니다.
          en: The disk, too, is back at that moment.
      - value: virsh snapshot-revert node2 node2-pcs-setup
        gives: yes
        because:
          ko: node2만 과거로 갔습니다.
          en: Only node2 has gone back in time.
