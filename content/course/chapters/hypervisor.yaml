after: nothing
text:
  - ko: 노드는 모두 호스트 한 대 위의 가상머신입니다. libvirt를 설치하고 데몬을 시작합니다.
    en: All nodes are virtual machines on one host. Install libvirt and start its daemon.
  - type: |
      host# dnf -y groupinstall "Virtualization Host"; dnf -y install libguestfs-tools-c virt-install
      host# systemctl enable --now libvirtd
  - ko: default 네트워크는 바깥으로 통합니다. 클러스터와 스토리지에는 격리된 네트워크를 따로 줍니다. 정의, 시작, 자동 시작은 각각 다른 단계입니다.
    en: The network default leads outside. Cluster and storage get isolated ones. To define, to start and to start with the
      host are three separate steps.
  - type: |
      host# echo "<network><name>internal</name><ip address='192.168.90.1' netmask='255.255.255.0'/></network>" > internal.xml
      host# sed 's/internal/storage/; s/168.90/168.100/' internal.xml > storage.xml
      host# for n in internal storage; do virsh net-define $n.xml; virsh net-start $n; virsh net-autostart $n; done
  - ko: "`virt-builder`는 설치가 끝난 디스크 이미지를 만들고, `virt-install --import`는 그 이미지로 머신을 만듭니다."
    en: "`virt-builder` makes a disk image with a system on it, and `virt-install --import` puts a machine around it."
  - type: |
      host# for n in node{1..4}; do virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/$n.qcow2 centosstream-9; done
      host# for n in node{1..4}; do virt-install -n $n --memory 4096 --vcpus 2 --disk /var/lib/libvirt/images/$n.qcow2,bus=virtio -w network=default -w network=internal --graphics none --autostart --noautoconsole --import --osinfo centos-stream9; done
      host# sleep 20; virsh list; virsh domifaddr node1
explainers:
  - id: networks
    title: {ko: 머신에는 네트워크가 필요합니다, en: A machine needs its networks}
    after: vm-image
    story:
      ko: node1은 default와 internal에 연결되어 있습니다. node1이 꺼진 사이에 네트워크 하나를 멈춥니다.
      en: node1 is plugged into default and internal. While it is off, one network is stopped.
    knob: {ko: 멈추는 네트워크, en: Network that is stopped}
    play: |
      host# virsh destroy node1
      host# virsh net-destroy {{knob}}
      host# virsh start node1
      wait# 15
    question:
      ko: node1이 다시 시작됩니까?
      en: Does node1 start again?
    gauge: {kind: works}
    settings:
      - value: storage
        gives: yes
        because:
          ko: node1은 이 네트워크를 쓰지 않습니다.
          en: node1 doesn't use this network.
      - value: internal
        gives: no
        shows: is not active
        because:
          ko: 정의만 되어 있어서는 부족합니다. net-autostart를 잊으면 호스트 재부팅 뒤에 이 오류를 만납니다.
          en: Being defined is not enough. Forget net-autostart, and you meet this error after the host's next boot.
      - value: default
        gives: no
        shows: is not active
        because:
          ko: 머신이 쓰는 네트워크는 모두 실행 중이어야 합니다.
          en: Every network that a machine uses must be active.
