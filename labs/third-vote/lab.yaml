# Two nodes can't tell a dead peer from a broken link. A quorum device decides for them.
id: third-vote
exercise: quorum2
title:
  ko: 세 번째 표
  en: The third vote
duration: 20
difficulty: intermediate
world: qdevice
machines: [node1, node2, qdevice, host]

# This cluster has no fence device.
tolerated: [fencing-disabled]

goals:
  - id: provider
    text:
      ko: qdevice에서 corosync-qnetd가 실행 중이고, 부팅할 때 자동으로 시작됩니다.
      en: corosync-qnetd is running on qdevice and starts at boot.
    checks:
      - holds: machines.qdevice.running
        otherwise: {ko: qdevice가 꺼져 있습니다., en: qdevice is powered off.}
      - holds: machines.qdevice.units['corosync-qnetd'].active
        otherwise: {ko: qdevice에서 corosync-qnetd가 실행되고 있지 않습니다., en: corosync-qnetd is not running on qdevice.}
      - holds: machines.qdevice.units['corosync-qnetd'].enabled
        otherwise: {ko: qdevice가 부팅할 때 corosync-qnetd가 시작되지 않습니다., en: corosync-qnetd is not enabled on qdevice.}
      - each: &nodes [node1, node2]
        servedAt: {address: 'qdevice.example.com:5403', from: $node}

  - id: vote
    text:
      ko: 2노드 클러스터의 기대 표 수가 3이고, 세 표가 모두 있습니다. 쿼럼 장치는 반으로 나뉜 클러스터를 위한 알고리즘을 사용합니다.
      en: The two-node cluster expects three votes and has all of them. Its quorum device uses the algorithm for equal halves.
    settling: '!idle'
    checks:
      - each: *nodes
        holds: machines.$node.cluster.running
        otherwise: {ko: $node에서 클러스터가 실행되고 있지 않습니다., en: The cluster is not running on $node.}
      - each: *nodes
        holds: machines.$node.cluster.expectedVotes == 3 && machines.$node.units['corosync-qdevice'].active
        otherwise: {ko: $node 노드가 쿼럼 장치를 사용하지 않습니다., en: $node does not use a quorum device.}
      - each: *nodes
        holds: machines.$node.cluster.votes == 3
        otherwise: {ko: $node에서 세 표 중 일부가 보이지 않습니다., en: $node does not see all three votes.}
      - each: *nodes
        holds: machines.$node.units['corosync-qdevice'].enabled
        otherwise: {ko: $node 노드가 부팅할 때 corosync-qdevice가 시작되지 않습니다., en: corosync-qdevice is not enabled on $node.}
      - each: *nodes
        holds: "!file('$node', '/etc/corosync/corosync.conf').matches(r'\\n\\s*algorithm:\\s*lms')"
        otherwise: {ko: $node에 설정된 알고리즘은 마지막 남은 노드를 위한 lms입니다., en: 'The algorithm on $node is lms, which is meant for the last node standing.'}
      - running: IPaddr2 ip=192.168.90.200

  - id: safe
    guard: true
    text:
      ko: 쿼럼이 없는 파티션은 리소스를 중지합니다.
      en: A partition without quorum stops its resources.
    checks:
      - holds: "!property('no-quorum-policy').matches('(?i)ignore|freeze')"
        otherwise:
          ko: 현재 no-quorum-policy로는 두 노드가 가상 IP를 동시에 가질 수 있습니다.
          en: With this no-quorum-policy, both nodes could hold the virtual IP at once.
      - holds: resources('IPaddr2').all(r, r.managed && !('requires' in r.meta && r.meta.requires == 'nothing'))
        otherwise: {ko: 리소스가 관리 대상이 아니거나 쿼럼을 요구하지 않습니다., en: 'The resource is unmanaged, or does not require quorum.'}

hints:
  - goal: provider
    when: "!machines.qdevice.running"
    nudge: {ko: 구성도에서 꺼진 머신을 찾습니다., en: Look for a machine that is powered off in the topology.}
    diagnosis: {ko: qdevice의 전원을 켭니다., en: Power on qdevice.}
    command: {machine: host, type: virsh start qdevice}
  - goal: provider
    when: "!('corosync-qnetd' in machines.qdevice.packages)"
    nudge: {ko: qdevice에 필요한 패키지가 없습니다., en: A package is missing on qdevice.}
    diagnosis: {ko: 표를 주는 데몬은 corosync-qnetd이며 highavailability 저장소에 있습니다., en: The daemon that casts the vote is corosync-qnetd. It is in the highavailability repository.}
    command: {machine: qdevice, type: dnf -y --enablerepo=highavailability install corosync-qnetd}
  - goal: provider
    when: "!machines.qdevice.units['corosync-qnetd'].active"
    nudge: {ko: qdevice에서 pcs qdevice status net을 실행해 봅니다., en: Run pcs qdevice status net on qdevice.}
    diagnosis: {ko: pcs qdevice setup은 인증서를 만듭니다. 이미 만들었다면 pcs qdevice start로 시작만 합니다., en: 'pcs qdevice setup creates the certificates. If they exist already, pcs qdevice start is enough.'}
    command: {machine: qdevice, type: pcs qdevice setup model net --enable --start || pcs qdevice start net}
  - goal: provider
    when: "!machines.qdevice.units['corosync-qnetd'].enabled"
    nudge: &boot {ko: 지금 실행 중인 서비스라도 부팅할 때 시작된다는 보장은 없습니다., en: A service that is running now does not necessarily start at boot.}
    diagnosis: {ko: pcs qdevice enable로 자동 시작을 설정합니다., en: pcs qdevice enable makes it start at boot.}
    command: {machine: qdevice, type: pcs qdevice enable net}
  - goal: vote
    each: *nodes
    when: machines.$node.running && !machines.$node.cluster.running
    nudge: {ko: $node에서 pcs status를 실행해 봅니다., en: Run pcs status on $node.}
    diagnosis: {ko: $node에서 클러스터가 중지되어 있습니다., en: The cluster is stopped on $node.}
    command: {machine: $node, type: pcs cluster start --wait=60}
  - goal: vote
    each: *nodes
    when: "!('corosync-qdevice' in machines.$node.packages)"
    nudge: {ko: $node에도 패키지가 하나 필요합니다., en: $node needs a package too.}
    diagnosis: {ko: corosync-qnetd에 표를 요청하는 corosync-qdevice 패키지가 $node에 없습니다., en: '$node lacks the package corosync-qdevice, which asks corosync-qnetd for the vote.'}
    command: {machine: $node, type: dnf -y --enablerepo=highavailability install corosync-qdevice}
  - goal: vote
    when: machines.qdevice.units['corosync-qnetd'].active && !file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*device\s*\{')
    nudge: {ko: pcs quorum config에 Device가 있는지 확인합니다., en: Check whether pcs quorum config shows a device.}
    diagnosis: {ko: qdevice의 pcsd에 인증한 다음 쿼럼 장치를 클러스터에 추가합니다., en: 'Authenticate to pcsd on qdevice, then add the quorum device to the cluster.'}
    command:
      machine: node1
      type: |-
        pcs host auth -u hacluster -p centos qdevice.example.com &&
        pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit
  - goal: vote
    each: *nodes
    when: machines.$node.cluster.votes == 3 && !machines.$node.units['corosync-qdevice'].enabled
    nudge: *boot
    diagnosis: {ko: $node에서 corosync-qdevice의 자동 시작을 설정합니다., en: Enable corosync-qdevice on $node.}
    command: {machine: $node, type: systemctl enable corosync-qdevice}
  - goal: vote
    when: file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*algorithm:\s*lms')
    nudge: {ko: pcs quorum config에서 algorithm을 확인합니다., en: Check the algorithm in pcs quorum config.}
    diagnosis: {ko: 크기가 같은 두 파티션 중 하나를 고르는 알고리즘은 ffsplit입니다., en: The algorithm that chooses one of two equal halves is ffsplit.}
    command: {machine: node1, type: pcs quorum device update model algorithm=ffsplit}
  - goal: vote
    nudge: {ko: pcs quorum device status에서 State를 확인합니다., en: Check the State line of pcs quorum device status.}
    diagnosis: {ko: 쿼럼 장치를 제거했다가 다시 추가하면 설정과 인증서가 새로 배포됩니다., en: Removing the quorum device and adding it again renews its settings and certificates.}
    command: {machine: node1, type: pcs quorum device remove}
  - goal: safe
    when: property('no-quorum-policy').matches('(?i)ignore|freeze')
    nudge: {ko: pcs property에서 no-quorum-policy를 확인합니다., en: Check no-quorum-policy in pcs property.}
    diagnosis: {ko: 기본값인 stop은 쿼럼을 잃은 쪽의 리소스를 중지합니다., en: 'The default, stop, stops the resources of the side that loses quorum.'}
    command: {machine: node1, type: pcs property set no-quorum-policy=stop}

  - goal: [cut, device-reboots, weaknesses]
    each: [node1, node2, qdevice]
    when: >-
      machines.$node.firewall.runtime.exists(service, !(service in machines.$node.firewall.permanent))
      || machines.$node.firewall.runtimePorts.exists(port, !(port in machines.$node.firewall.permanentPorts))
    nudge:
      ko: $node에서 firewall-cmd --list-all의 출력을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis: {ko: 영구 설정에 없는 규칙이 있어 재부팅하면 사라집니다., en: "A rule isn't permanent, so a reboot loses it."}
    command: {machine: $node, type: firewall-cmd --runtime-to-permanent}
  - goal: [cut, device-reboots, weaknesses]
    when: file('node1', '/etc/corosync/corosync.conf').matches(r'\n\s*host:\s*(node[12]\b|192\.168\.90\.1[12]0\b)')
    nudge: {ko: pcs quorum config에서 host를 확인합니다., en: Check the host in pcs quorum config.}
    diagnosis:
      ko: 쿼럼 장치의 host가 클러스터 노드이므로, 장치를 제거하고 qdevice로 다시 추가합니다.
      en: The quorum device's host is a cluster node, so remove the device, and add it again with qdevice.
    command:
      machine: node1
      type: |-
        pcs host auth -u hacluster -p centos qdevice.example.com && pcs quorum device remove &&
        pcs quorum device add model net host=qdevice.example.com algorithm=ffsplit
  - goal: cut
    nudge: {ko: 두 노드가 끊기면 세 번째 표는 어느 쪽으로 갑니까?, en: Which side gets the third vote after a split?}
    diagnosis:
      ko: 두 노드 모두 쿼럼 장치에 연결되어 있어야 어느 쪽이든 쿼럼을 얻을 수 있습니다.
      en: Either node can be the majority only if both are connected to the quorum device.
    command: {machine: qdevice, type: pcs qdevice status net}
  - goal: device-reboots
    nudge: {ko: 재부팅한 뒤에도 세 번째 표가 돌아옵니까?, en: Does the third vote return after a reboot?}
    diagnosis:
      ko: 양쪽 데몬이 enable되어 있고, 5403/tcp 포트가 영구히 열려 있어야 합니다.
      en: Both daemons must be enabled, and port 5403/tcp must be open permanently.
    command: {machine: qdevice, type: systemctl is-enabled corosync-qnetd}

promises:
  - id: cut
    weight: 2
    served: 192.168.90.200
    keepsQuorum: true
    under: [split, power-off]
    within: 40
  - id: device-reboots
    keepsGoals: [provider, vote]
    under: [restart]

symptoms:
  - {at: start, machine: node1, run: pcs quorum status, shows: 'Flags: +2Node Quorate'}
  - {at: end, machine: node1, run: pcs quorum status, shows: 'Total votes: +3'}
  - {at: end, machine: qdevice, run: pcs qdevice status net, shows: 'Connected clients:\s+2'}
