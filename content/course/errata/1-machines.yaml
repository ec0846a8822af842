# The hypervisor and its machines. docs/instructors/errata.md describes the fields.
- slide: {ko: IPMI 설치 및 구성, en: Setting up IPMI}
  errata:
    - id: vbmc-too-early
      printed: &vbmc host# vbmc add --username centos --password centos --port 7755 --libvirt-uri qemu+ssh://root@bare/system node2
      output: &no-bare 'Could not resolve hostname bare'
      if: here# ! virsh dominfo node2
      why:
        ko: node2는 뒤의 슬라이드에서 만들고, bare라는 호스트도 없습니다. 이 과정은 IPMI를 쓰지 않습니다. 써 보려면 node2를 만든 뒤 `--libvirt-uri` 없이 실행합니다.
        en: node2 is created on a later slide, and no host is named bare. The course doesn't use IPMI. To try it, run this line without `--libvirt-uri` once node2 exists.
    - id: vbmc-bare
      printed: *vbmc
      output: *no-bare
      why:
        ko: bare라는 호스트는 없습니다. `--libvirt-uri`를 빼면 이 호스트의 libvirt를 씁니다. BMC는 따로 시작해야 합니다.
        en: No host is named bare. Without `--libvirt-uri`, VirtualBMC uses this host's libvirt. The BMC must also be started.
      fix: here# vbmc add --username centos --password centos --port 7755 node2 && vbmc start node2

- slide: {ko: 가상머신 설치 준비, en: Preparing the hypervisor}
  errata:
    - id: libvirt-not-started
      printed: host# virsh net-list
      output: 'failed to connect to the hypervisor'
      if: here# ! systemctl is-active libvirtd
      why:
        ko: 패키지를 설치해도 libvirt는 시작되지 않는데, 슬라이드에는 시작하는 단계가 없습니다.
        en: Installing libvirt doesn't start it, and the slides leave that step out.
      fix: here# systemctl enable --now libvirtd && virsh net-list

- slide: {ko: 가상 내부 네트워크 생성, en: Creating the internal networks}
  errata:
    - id: net-define
      printed: host# virsh define --file internal-network.xml
      command: '^virsh define (--file )?(?<name>internal|storage)-network\.xml$'
      output: "expecting root element of 'domain', not 'network'"
      why:
        ko: "`virsh define`은 가상 머신을 정의합니다. 네트워크는 `net-define`으로 정의하고, 시작과 자동 시작도 따로 설정합니다. 또 슬라이드의 DHCP 범위에는 가상 IP 192.168.90.250이 들어가므로, internal-network.xml에서 범위를 192.168.90.99까지로 줄이는 것이 좋습니다."
        en: "`virsh define` defines a virtual machine. A network needs `net-define`, and must then be started and set to start with the host. The slide's DHCP range also covers the virtual IP 192.168.90.250, so it is best to end it at 192.168.90.99 in internal-network.xml."
      fix: here# virsh net-define {{name}}-network.xml && virsh net-start {{name}} && virsh net-autostart {{name}}
    - id: storage-network
      printed: host# virsh define --file storage-network.xml
      command: '^virsh (net-)?define (--file )?storage-network\.xml$'
      output: "Failed to open file 'storage-network.xml': No such file"
      if: here# ! virsh net-info storage
      why:
        ko: 슬라이드는 이 파일을 만들지 않습니다. 또 네트워크는 `define`이 아니라 `net-define`으로 정의합니다.
        en: The slides never write this file. A network is also defined with `net-define`, not `define`.
      fix: |
        here# echo "<network><name>storage</name><ip address='192.168.100.1' netmask='255.255.255.0'/></network>" > storage-network.xml && virsh net-define storage-network.xml && virsh net-start storage && virsh net-autostart storage

- slide: {ko: 가상머신 OS이미지 생성, en: Creating the machines' images}
  errata:
    - id: image-directory
      printed: host# virt-builder --size 10G --format qcow2 --root-password password:centos -o /var/lib/libvirtd/images/node1.qcow2 centosstream-9
      command: '^(?<before>virt-builder .*-o )/var/lib/libvirtd/images/(?<after>.*)$'
      output: '/var/lib/libvirtd/images.*No such file or directory'
      why:
        ko: 이미지 디렉터리는 `/var/lib/libvirt/images`입니다. 끝에 d가 붙는 것은 데몬 이름뿐입니다.
        en: The directory for images is `/var/lib/libvirt/images`. Only the daemon's name ends in d.
      fix: here# {{before}}/var/lib/libvirt/images/{{after}}
    - id: osinfo
      printed: host# virt-install --memory 4096 --cpu host-copy --vcpu 2 -n node1 --disk /var/lib/libvirtd/images/node1.qcow2,cache=none,bus=virtio -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import
      command: '^virt-install --memory (?<memory>\d+) (--cpu host-copy )?--vcpus? (?<cpus>\d+) -n (?<node>node\d) --disk /var/lib/libvirtd?/images/\k<node>\.qcow2,cache=none,bus=virtio (?<rest>.*)$'
      output: '--osinfo OS name is required'
      if: here# ! virsh dominfo {{node}}
      why:
        ko: virt-install 4에는 `--osinfo`가 필요하고, 이미지는 `/var/lib/libvirt/images`에 있습니다. 디스크 버스도 scsi로 바꿉니다. 그래야 시스템 디스크가 sda가 되어 뒤의 iSCSI 디스크가 슬라이드처럼 sdb부터 시작합니다.
        en: virt-install 4 requires `--osinfo`, and the image is in `/var/lib/libvirt/images`. The correction also puts the disk on the scsi bus. It is then sda, so that the iSCSI disks start at sdb, as later slides assume.
      fix: here# virt-install --memory {{memory}} --cpu host-model --vcpus {{cpus}} -n {{node}} --disk /var/lib/libvirt/images/{{node}}.qcow2,cache=none,bus=scsi {{rest}} --osinfo centos-stream9

- slide: {ko: 리눅스 구성, en: Preparing Linux}
  errata:
    - id: snapshot-create-as
      printed: host# virsh snapshot-create as --domain node1 --name node1-pcs-setup
      command: '^virsh snapshot-create as (?<rest>.*--name .*)$'
      output: "^error: .*(--domain|--name|'as')"
      why:
        ko: "`snapshot-create-as`가 하나의 명령 이름입니다. `snapshot-create`는 XML 파일을 받는 다른 명령입니다."
        en: "`snapshot-create-as` is one word. `snapshot-create` is another command, which takes an XML file."
      fix: here# virsh snapshot-create-as {{rest}}
    - id: node4-missing
      printed: host# virsh snapshot-create-as --domain node4 --name node4-pcs-setup
      output: "failed to get domain 'node4'"
      if: here# virsh dominfo node3 && ! test -e /var/lib/libvirt/images/node4.qcow2
      why:
        ko: 슬라이드는 여기서부터 node4를 쓰지만 만드는 명령은 한참 뒤에 나옵니다. 지금 만듭니다.
        en: The slides use node4 from here on, but create it only much later. Create it now.
      fix: |
        here# virt-builder --size 30G --format qcow2 --root-password password:centos -o /var/lib/libvirt/images/node4.qcow2 centosstream-9
        here# virt-install --memory 4096 --vcpus 2 -n node4 --disk /var/lib/libvirt/images/node4.qcow2,cache=none,bus=scsi -w network=default,model=virtio -w network=internal,model=virtio --graphics none --autostart --noautoconsole --import --osinfo centos-stream9
        here# sleep 30; virsh snapshot-create-as --domain node4 --name node4-pcs-setup

- slide: {ko: SSH 키 배포와 패키지 설치, en: SSH keys and packages}
  errata:
    - id: keygen-quote
      printed: node4# ssh-keygen -t rsa -N" ~/.ssh/id_rsa
      command: '^ssh-keygen -t rsa -N ?" ~/\.ssh/id_rsa[^"]*$'
      status: 130
      why:
        ko: 따옴표가 닫히지 않아 셸이 입력을 더 기다렸습니다. 빈 암호는 작은따옴표 두 개로 쓰고, 파일 이름 앞에는 `-f`가 필요합니다.
        en: The quote is never closed, so the shell waited for more input. An empty passphrase is two single quotes, and the file name needs `-f`.
      fix: &keygen here# ssh-keygen -t rsa -N '' -f ~/.ssh/id_rsa
    - id: keygen-file
      printed: node4# ssh-keygen -t rsa -N '' ~/.ssh/id_rsa
      command: '^ssh-keygen -t rsa -N (""|'''') ~/\.ssh/id_rsa$'
      output: Too many arguments
      why:
        ko: 파일 이름 앞에 `-f`가 필요합니다.
        en: The file name needs `-f` before it.
      fix: *keygen
    - id: firewalld-question
      printed: node4# for i in node{1..4}; do sshpass -p centos ssh root@$i 'dnf install firewalld && systemctl enable --now firewalld'; done
      command: '^(?<before>for .* ssh .*dnf )(?<after>install firewalld &&.*)$'
      output: 'Is this ok \[y/N\]'
      why:
        ko: "`-y`가 없으면 dnf가 노드마다 확인을 요청하고, y라고 답하지 않으면 설치하지 않습니다."
        en: Without `-y`, dnf asks for confirmation on each node, and installs nothing unless you answer y.
      fix: here# {{before}}-y {{after}}
    - id: add-service
      printed: node4# for i in {1..4}; do sshpass -p centos ssh root@node${i} 'firewall-cmd --addservice=high-availability && firewall-cmd --runtime-to-permanent'; done
      command: '^(?<before>.*firewall-cmd )--addservice(?<after>.*)$'
      output: 'unrecognized arguments: --addservice'
      why:
        ko: 옵션 이름은 `--add-service`입니다. 고치지 않으면 방화벽이 닫힌 채로 남아 `pcs host auth`가 실패합니다.
        en: The option is `--add-service`. Until you correct it, the firewall stays closed and `pcs host auth` fails.
      fix: here# {{before}}--add-service{{after}}
