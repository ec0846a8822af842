after: nothing
text:
  - ko: |
      클러스터 운영을 익히려면 플러그를 뽑고 케이블을 끊어 보아야 하는데 운영 서버에서 그럴 수는 없습니다. 가상 머신을 쓰면 리눅스 컴퓨터 한 대로 시험용 클러스터 전체를 만들 수 있습니다. 지금까지는 머신이 미리 준비되어 있었지만, 이 장에서는 실제 호스트에서 쓰는 명령으로 직접 만들어 봅니다.

      ### 호스트와 네트워크

      가상 머신을 실행하는 소프트웨어를 **하이퍼바이저**(hypervisor)라고 합니다. 여기서는 리눅스의 KVM을 쓰며 libvirt와 그 명령인 `virsh`로 관리합니다.
    en: |
      Learning to run a cluster means pulling plugs and cutting cables, which you can't do on production servers. With virtual machines, one Linux computer is enough for a whole test cluster. So far the machines were prepared for you. This chapter shows how to build them, with the commands that you would use on a real host.

      ### The host and its networks

      The **hypervisor** runs the virtual machines. Here it is Linux's KVM, managed by libvirt and its command `virsh`.
  - type: |
      host# dnf -y groupinstall "Virtualization Host"; dnf -y install libguestfs-tools-c virt-install
      host# systemctl enable --now libvirtd
  - ko: |
      libvirt에는 NAT로 인터넷에 나가는 default 네트워크가 기본으로 있습니다. 클러스터용과 스토리지용으로 격리된 네트워크 두 개를 추가합니다.
    en: |
      libvirt comes with a network named default, which reaches the internet through NAT. Add two isolated networks, one for the cluster and one for storage.
  - diagram:
      ko: 호스트 한 대가 네 노드를 모두 실행하고 네트워크도 제공합니다.
      en: One host runs all four nodes, and provides their networks.
    rows:
      - - {id: a, text: node1}
        - {id: b, text: node2}
        - {id: c, text: node3}
        - {id: d, text: node4}
      - - {id: x, text: "default\nNAT", tone: accent}
        - {id: y, text: {ko: "internal\n클러스터용", en: "internal\ncluster"}, tone: accent}
        - {id: z, text: "storage\niSCSI", tone: accent}
      - - {id: h, text: {ko: "host\nKVM과 libvirt", en: "host\nKVM and libvirt"}}
  - ko: |
      네트워크는 XML로 기술합니다. 정의, 시작, 호스트 부팅 시 자동 시작은 각각 별도의 단계입니다. `<ip>` 안에 `<range>`가 든 `<dhcp>` 요소를 넣으면 주소도 나누어 줍니다.
    en: |
      A network is described in XML. Defining it, starting it and making it start with the host are three separate steps. A `<dhcp>` element with a `<range>` inside `<ip>` would also hand out addresses.
  - type: |
      host# echo "<network><name>internal</name><ip address='192.168.90.1' netmask='255.255.255.0'/></network>" > internal.xml
      host# sed 's/internal/storage/; s/168.90/168.100/' internal.xml > storage.xml
      host# for n in internal storage; do virsh net-define $n.xml; virsh net-start $n; virsh net-autostart $n; done
  - show: host# virsh net-list --all
    notes:
      - at: internal
        ko: 지금 실행 중이고, 호스트와 함께 시작되며, 정의가 저장되어 있습니다. 세 열을 모두 확인합니다.
        en: Running now, started with the host, and saved. All three columns matter.
  - ko: |
      네트워크는 각각 호스트 안의 가상 스위치이고, XML에 적은 192.168.90.1 같은 주소는 호스트 자신의 주소가 됩니다. 그래서 호스트에서 가상 IP에 접속해 볼 수 있습니다. 네트워크를 나누어 두면 통신을 종류별로 끊어 볼 수 있고, 클러스터 네트워크가 끊긴 동안에도 default 네트워크를 통한 펜싱은 계속 동작합니다.
    en: |
      Each network is a virtual switch on the host, and the host itself gets the address in the XML, such as 192.168.90.1. That is why you can test a virtual IP from the host. Separate networks let you break one kind of traffic at a time, and keep fencing over the default network working while the cluster's own network is cut.
  - ko: |
      ### 가상 머신

      `virt-builder`는 운영체제가 설치되고 root 암호가 설정된 디스크 이미지를 만듭니다. `virt-install --import`는 그 이미지로 머신을 정의하고 부팅합니다. `-w`마다 네트워크 인터페이스가 하나씩 추가됩니다. 여기서는 첫 번째가 eth0, 두 번째가 eth1이 되지만 이미지에 따라 enp1s0 같은 이름이 붙기도 합니다. 명령줄의 암호는 다른 사용자도 볼 수 있으므로, 실제 호스트에서는 `--root-password file:PATH`를 씁니다.
    en: |
      ### The virtual machines

      `virt-builder` creates a disk image with an installed system and a root password. `virt-install --import` defines a machine around that image and boots it. Each `-w` adds a network interface. Here the first becomes eth0 and the second eth1, but other images use names such as enp1s0. Other users can see a password on the command line, so on a real host use `--root-password file:PATH`.
  - type: |
      host# for n in node{1..4}; do virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/$n.qcow2 centosstream-9; done
      host# for n in node{1..4}; do virt-install -n $n --memory 4096 --vcpus 2 --disk /var/lib/libvirt/images/$n.qcow2,bus=virtio -w network=default -w network=internal --graphics none --autostart --noautoconsole --import --osinfo centos-stream9; done
      host# sleep 20; virsh list; virsh domifaddr node1
  - ko: |
      `virsh shutdown`은 정상 종료를 요청하고, `virsh destroy`는 전원을 끊고, `virsh start`는 전원을 켭니다. `virsh undefine`은 머신의 정의를 삭제하며, 디스크 이미지는 남습니다. `virsh net-destroy`도 이름과 달리 네트워크를 중지할 뿐 정의는 지우지 않습니다.
    en: |
      `virsh shutdown` asks a machine to shut down cleanly, `virsh destroy` cuts its power, and `virsh start` turns it on. `virsh undefine` deletes its definition, and leaves its disk image. Despite its name, `virsh net-destroy` only stops a network, and keeps its definition.
  - figure: networks
mistakes:
  ko: |
    - **`net-autostart`를 잊는 것.** 호스트를 재부팅하면 머신이 시작되지 않습니다.
    - **운영용 노드를 한 호스트에 모아 두는 것.** 그 호스트가 단일 장애점이 됩니다.
  en: |
    - **Forgetting `net-autostart`.** After the host reboots, the machines can't start.
    - **Running production nodes on one host.** The host is then a single point of failure.
summary:
  ko: |
    - 네트워크마다 정의, 시작, 자동 시작 설정을 합니다.
    - `virt-builder`로 이미지를 만들고 `virt-install`로 가져옵니다.
  en: |
    - Define, start and autostart each network.
    - Build an image with `virt-builder`, and import it with `virt-install`.
explainers:
  - id: networks
    title: {ko: 머신에 필요한 네트워크, en: A machine needs its networks}
    after: vm-image
    story:
      ko: node1은 default와 internal 네트워크에 연결되어 있습니다. node1이 꺼져 있는 동안 네트워크 하나를 중지한 뒤 node1을 켜 보십시오.
      en: node1 is connected to the networks default and internal. Stop one network while node1 is off, and then try to turn node1 on.
    knob: {ko: 네트워크, en: Network}
    stops:
      - {value: default, label: default}
      - {value: internal, label: internal}
      - {value: storage, label: storage}
    play: |
      host# virsh destroy node1
      host# virsh net-destroy {{knob}}
      host# virsh start node1
      wait# 15
    question:
      ko: node1이 시작됩니까?
      en: Does node1 start?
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
          ko: 네트워크가 정의만 되어 있고 활성 상태가 아닙니다. `net-autostart`를 잊고 호스트를 재부팅해도 같은 오류가 납니다.
          en: The network is defined, but not active. You get the same error after a host reboot if you forgot `net-autostart`.
      - value: default
        gives: no
        shows: is not active
        because:
          ko: 머신이 쓰는 네트워크는 모두 활성 상태여야 합니다.
          en: Every network that a machine uses must be active.
questions:
  - id: hypervisor-autostart
    after: vm-image
    prepare: |
      host# virsh net-autostart internal --disable
    task:
      ko: "`internal` 네트워크가 지금은 실행 중이지만 호스트를 재부팅하면 시작되지 않습니다. 이를 고치십시오."
      en: The network `internal` is running, but won't be after the host reboots. Fix that.
    machine: host
    solution: virsh net-autostart internal
    wrong: virsh net-start internal
    check: |
      host# virsh net-info internal | grep 'Autostart: *yes'
    because:
      ko: 이제 호스트가 부팅할 때마다 libvirt가 이 네트워크를 시작합니다.
      en: libvirt now starts the network whenever the host boots.
