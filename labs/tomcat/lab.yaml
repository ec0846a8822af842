# The exercise on page 300 of the 2025 edition.
id: tomcat
title:
  ko: Tomcat 서비스
  en: A Tomcat service
duration: 25
subject: cluster
difficulty: intermediate
tools: course
world: after-volume-2025
machines: [node1, node2, node3, node4]
tolerated:
  # The slides let students switch these off.
  - firewall-off
  - {weakness: selinux-not-enforcing, untilReboot: true}

goals:
  - id: service
    text:
      ko: 클러스터가 Tomcat과 가상 IP 192.168.90.220을 같은 노드에서 실행합니다.
      en: The cluster runs Tomcat and the virtual IP 192.168.90.220 on the same node.
    settling: '!idle'
    checks:
      - running: IPaddr2 ip=192.168.90.220
      - running: heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service
      - holds: >-
          resources('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service').exists(server,
          follows(server.id, 'IPaddr2 ip=192.168.90.220') || follows('IPaddr2 ip=192.168.90.220', server.id))
        otherwise:
          ko: Tomcat과 가상 IP를 묶는 그룹이나 코로케이션이 없습니다.
          en: No group or colocation keeps Tomcat with the virtual IP.

  - id: application
    text:
      ko: 192.168.90.220의 8080 포트에서 블로그가 열립니다.
      en: The blog answers on port 8080 of 192.168.90.220.
    settling: '!idle'
    succeeds: &blog node4# curl -fsSm 3 192.168.90.220:8080/ | grep 'Cluster blog'
    checks:
      - after:
          - run: {machine: runs(IPaddr2 ip=192.168.90.220), command: pkill -STOP java}
        probe: {machine: node4, run: '! curl -fsm 1 192.168.90.220:8080/'}
        otherwise:
          ko: 이 페이지를 제공하는 것은 Tomcat이 아닙니다.
          en: It isn't Tomcat that serves this page.

  - id: colocated
    text:
      ko: Tomcat의 가상 IP와 ha_lvm_group이 함께 움직입니다.
      en: Tomcat's virtual IP and ha_lvm_group move together.
    settling: '!idle'
    level: extended
    checks:
      - holds: follows('IPaddr2 ip=192.168.90.220', 'lvm_ha_iscsi') || follows('lvm_ha_mount', 'IPaddr2 ip=192.168.90.220')
        otherwise:
          ko: 둘을 묶는 코로케이션이 없습니다.
          en: No colocation joins them.

  - id: existing
    text:
      ko: 기존 볼륨이 데이터와 함께 /home/lvm_directory에 마운트되어 있습니다.
      en: The existing volume is mounted on /home/lvm_directory, with its data.
    settling: '!idle'
    guard: true
    checks:
      - running: Filesystem directory=/home/lvm_directory
      - holds: file(runs('Filesystem directory=/home/lvm_directory'), '/home/lvm_directory/notes.txt') != ''
        otherwise:
          ko: 기존 볼륨의 notes.txt가 사라졌습니다.
          en: notes.txt is gone from the existing volume.

  - id: safe
    text:
      ko: 펜싱과 쿼럼이 계속 데이터를 보호합니다.
      en: Fencing and quorum still protect the data.
    guard: true
    checks:
      - reviewed: [fencing-disabled, quorum-ignored, no-fence-device]

  - id: review
    text:
      ko: 설정에서 약점이 발견되지 않습니다.
      en: No weakness is found in the configuration.
    settling: '!idle'
    level: extended
    guard: true
    checks:
      - reviewed: all

hints:
  - goal: [service, application, power, review, weaknesses]
    each: [node1, node2, node3]
    when: "!('tomcat' in machines.$node.packages)"
    nudge: {ko: 소프트웨어는 노드마다 직접 설치해야 합니다., en: Each node needs its own copy of the software.}
    diagnosis: {ko: $node에 tomcat 패키지가 없습니다., en: tomcat is not installed on $node.}
    command: {machine: $node, type: dnf -y install tomcat java-11-openjdk}
  - goal: service
    each: [node1, node2, node3]
    when: >-
      machines.$node.units.tomcat.active && machines.$node.cluster.running
      && !resources('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service').exists(r, !r.agent.startsWith('ocf:'))
    nudge: &only-cluster {ko: 클러스터의 서비스는 클러스터만 시작해야 합니다., en: Only the cluster may start its services.}
    diagnosis: {ko: $node에서 tomcat 서비스가 클러스터 밖에서 실행 중입니다., en: tomcat runs on $node outside the cluster.}
    command: {machine: $node, type: systemctl disable --now tomcat}
  - goal: service
    when: >-
      size(resources('IPaddr2 ip=192.168.90.220')) == 0 && resources('IPaddr2').exists(r, r.id.contains('tomcat')
      || r.parents.exists(group, group.contains('tomcat')))
    nudge: {ko: pcs resource config 출력을 확인합니다., en: Check pcs resource config.}
    diagnosis: {ko: Tomcat의 가상 IP가 192.168.90.220이 아닙니다., en: Tomcat's virtual IP isn't 192.168.90.220.}
    command: {machine: node1, type: pcs resource update resource(IPaddr2 for~tomcat_group) ip=192.168.90.220}
  - goal: service
    when: size(resources('IPaddr2 ip=192.168.90.220')) == 0
    nudge: &status {ko: pcs status 출력을 확인합니다., en: Check pcs status.}
    diagnosis: {ko: 192.168.90.220 주소를 관리하는 리소스가 없습니다., en: No resource manages 192.168.90.220.}
    command: {machine: node1, type: pcs resource create tomcat_vip IPaddr2 ip=192.168.90.220 --group tomcat_group}
  - goal: service
    when: size(resources('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service')) == 0
    nudge: *status
    diagnosis: {ko: Tomcat을 실행하는 리소스가 없습니다., en: No resource runs Tomcat.}
    command:
      machine: node1
      type: >-
        pcs resource create tomcat_service systemd:tomcat
        --group fact((resource('IPaddr2 ip=192.168.90.220').parents + ['tomcat_group'])[0]) --wait
  - goal: service
    when: >-
      resources('IPaddr2 ip=192.168.90.220').exists(r, size(r.parents) == 0)
      && size(resources('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service')) > 0
      && !follows('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service', 'IPaddr2 ip=192.168.90.220')
      && !follows('IPaddr2 ip=192.168.90.220', 'heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service')
    nudge: &groups {ko: 그룹은 멤버를 한 노드에서 나열된 순서대로 시작합니다., en: 'A group starts its members on one node, in their order.'}
    diagnosis: {ko: 가상 IP가 그룹에 속해 있지 않습니다., en: The virtual IP is in no group.}
    command: {machine: node1, type: pcs resource group add tomcat_group resource(IPaddr2 ip=192.168.90.220)}
  - goal: service
    when: >-
      resources('IPaddr2 ip=192.168.90.220').exists(r, size(r.parents) > 0)
      && size(resources('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service')) > 0
      && !follows('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service', 'IPaddr2 ip=192.168.90.220')
      && !follows('IPaddr2 ip=192.168.90.220', 'heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service')
    nudge: *groups
    diagnosis: {ko: Tomcat과 가상 IP가 서로 다른 노드에서 실행될 수 있습니다., en: Tomcat and the virtual IP can run on different nodes.}
    command:
      machine: node1
      type: >-
        pcs resource group add
        fact(resource('IPaddr2 ip=192.168.90.220').parents[0]) resource(heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service)
        --after resource(IPaddr2 ip=192.168.90.220)
  - goal: service
    nudge: *status
    diagnosis:
      ko: Tomcat과 가상 IP가 모두 시작되어 한 노드에 묶여 있어야 합니다.
      en: Tomcat and the virtual IP must both be started, and tied to one node.
    command: {machine: node1, type: pcs status --full}

  - goal: [application, power]
    when: >-
      size(['node1', 'node2', 'node3'].filter(n, file(n, '/var/lib/tomcat/webapps/ROOT.war') + files(n, '/var/lib/tomcat/webapps/ROOT') == '')) > 1
    nudge: &copy {ko: 클러스터는 Tomcat을 옮길 뿐 애플리케이션은 복사하지 않습니다., en: 'The cluster moves Tomcat, but copies no application.'}
    diagnosis: {ko: webapps에 ROOT.war가 없는 노드가 여럿입니다., en: Several nodes have no ROOT.war in webapps.}
    command:
      machine: node1
      type: >-
        for n in {fact(['node1', 'node2', 'node3'].filter(n, file(n, '/var/lib/tomcat/webapps/ROOT.war') + files(n, '/var/lib/tomcat/webapps/ROOT') == ''))};
        do ssh $n cp /root/ROOT.war /var/lib/tomcat/webapps/; done
  - goal: [application, power]
    each: [node1, node2, node3]
    when: file('$node', '/var/lib/tomcat/webapps/ROOT.war') + files('$node', '/var/lib/tomcat/webapps/ROOT') == ''
    nudge: *copy
    diagnosis: {ko: $node의 webapps에 ROOT.war가 없습니다., en: $node has no ROOT.war in webapps.}
    command: {machine: $node, type: cp /root/ROOT.war /var/lib/tomcat/webapps/}
  - goal: [application, power, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.running && !allows('$node', '192.168.90.1', 8080)
    nudge:
      ko: $node에서 firewall-cmd --list-all을 --permanent가 있을 때와 없을 때 비교합니다.
      en: On $node, compare firewall-cmd --list-all with and without --permanent.
    diagnosis:
      ko: $node의 방화벽이 지금 또는 재부팅 뒤에 8080 포트를 막습니다.
      en: The firewall of $node blocks port 8080, now or after a reboot.
    command: {machine: $node, type: firewall-cmd --permanent --add-port=8080/tcp; firewall-cmd --reload}
  - goal: application
    each: [node1, node2, node3]
    when: >-
      file('$node', '/etc/httpd/conf/httpd.conf').matches(r'(?m)^Listen\s+(\S+:)?8080\b')
      && file('$node', '/etc/tomcat/server.xml').contains('port="8081"')
    nudge: {ko: $node에서 어느 프로그램이 8080 포트를 사용하도록 설정되어 있습니까?, en: Which program is set to listen on port 8080 of $node?}
    diagnosis:
      ko: $node에서는 Apache가 8080 포트를 사용하므로, Apache를 80 포트로 옮기고 Tomcat이 그 포트를 사용하게 합니다.
      en: On $node, Apache has port 8080, so move it to port 80 and give Tomcat its port back.
    command:
      machine: $node
      type: |-
        sed -i -E 's/^Listen\s+(\S+:)?8080/Listen 80/' /etc/httpd/conf/httpd.conf
        sed -i 's/port="8081"/port="8080"/' /etc/tomcat/server.xml
        systemctl try-restart httpd tomcat; sleep 10
  - goal: application
    nudge: {ko: Tomcat은 webapps의 ROOT.war를 첫 페이지로 제공합니다., en: Tomcat serves ROOT.war of webapps as its home page.}
    diagnosis: {ko: 클라이언트가 받는 응답을 확인합니다., en: See what a client gets.}
    command: {machine: node4, type: curl -im 3 192.168.90.220:8080/}

  - goal: colocated
    when: size(resources('IPaddr2 ip=192.168.90.220')) > 0 && !follows('IPaddr2 ip=192.168.90.220', 'lvm_ha_iscsi')
    nudge: &constraints {ko: pcs constraint --full 출력을 확인합니다., en: Check pcs constraint --full.}
    diagnosis:
      ko: 가상 IP가 ha_lvm_group을 따라가게 하는 코로케이션이 없습니다.
      en: No colocation makes the virtual IP follow ha_lvm_group.
    command:
      machine: node1
      type: pcs constraint colocation add fact(resources('IPaddr2 ip=192.168.90.220').map(r, (r.parents + [r.id])[0])[0]) with ha_lvm_group
  - goal: colocated
    nudge: *constraints
    diagnosis:
      ko: 점수가 INFINITY인 코로케이션만 둘을 항상 함께 둡니다.
      en: Only a colocation with the score INFINITY always keeps the two together.
    command: {machine: node1, type: pcs config}

  - goal: existing
    when: size(resources('LVM-activate vgname=vg_ha_lvm')) == 0
    nudge: *status
    diagnosis: {ko: vg_ha_lvm을 활성화하는 리소스가 없습니다., en: No resource activates vg_ha_lvm.}
    command: {machine: node1, type: pcs resource create lvm_ha_iscsi LVM-activate vgname=vg_ha_lvm vg_access_mode=system_id --group ha_lvm_group}
  - goal: existing
    when: size(resources('Filesystem directory=/home/lvm_directory')) == 0
    nudge: *status
    diagnosis: {ko: /home/lvm_directory를 마운트하는 리소스가 없습니다., en: No resource mounts /home/lvm_directory.}
    command:
      machine: node1
      type: >-
        pcs resource create lvm_ha_mount Filesystem device=/dev/vg_ha_lvm/lv_ha_lvm directory=/home/lvm_directory fstype=xfs
        --group ha_lvm_group
  - goal: existing
    when: meta('Filesystem directory=/home/lvm_directory', 'target-role') == 'Stopped'
    nudge: *status
    diagnosis: {ko: 기존 볼륨의 마운트가 비활성화되어 있습니다., en: The existing volume's mount is disabled.}
    command: {machine: node1, type: pcs resource enable ha_lvm_group resource(Filesystem directory=/home/lvm_directory) --wait}
  - goal: existing
    nudge: *status
    diagnosis:
      ko: ha_lvm_group은 계속 실행되어야 합니다. 파일을 지웠다면 그 전으로 되돌리십시오.
      en: ha_lvm_group must keep running. If its file was deleted, go back to before that.
    command: {machine: node1, type: pcs status}
  - goal: safe
    when: machines.node1.cluster.running && size(resources('stonith')) == 0
    nudge: {ko: pcs stonith config 출력을 확인합니다., en: Check pcs stonith config.}
    diagnosis: {ko: 펜스 장치가 없습니다., en: There is no fence device.}
    command:
      machine: node1
      type: >-
        pcs stonith create kvm fence_virsh ip=192.168.122.1 username=root password=centos
        pcmk_host_map='node1.example.com:node1;node2.example.com:node2;node3.example.com:node3'
  - goal: safe
    when: size(resources('stonith')) > 0 && same(option('stonith-enabled'), 'false')
    nudge: &property {ko: pcs property 출력을 확인합니다., en: Check pcs property.}
    diagnosis: {ko: '펜싱이 꺼져 있어, 응답 없는 노드가 계속 데이터를 쓸 수 있습니다.', en: 'Fencing is off, so a silent node could go on writing.'}
    command: {machine: node1, type: pcs property set stonith-enabled=true}
  - goal: safe
    when: option('no-quorum-policy') == 'ignore'
    nudge: *property
    diagnosis:
      ko: 쿼럼을 무시하므로, 갈라진 클러스터의 양쪽이 모두 서비스를 실행할 수 있습니다.
      en: Quorum is ignored, so both halves of a split cluster could run the services.
    command: {machine: node1, type: "pcs property set no-quorum-policy=fact(size(resources('controld')) > 0 ? 'freeze' : 'stop')"}
  - goal: safe
    nudge: *property
    diagnosis:
      ko: 펜스 장치가 있고 펜싱이 켜져 있어야 하며, 쿼럼을 무시하면 안 됩니다.
      en: Fencing needs a device and must be on, and quorum must not be ignored.
    command: {machine: node1, type: pcs config}

  - goal: [power, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.units.tomcat.enabled
    nudge: *only-cluster
    diagnosis: {ko: $node에서는 systemd도 부팅할 때 tomcat 서비스를 시작합니다., en: 'On $node, systemd also starts tomcat at boot.'}
    command: {machine: $node, type: systemctl disable tomcat}
  - goal: [power, review, weaknesses]
    each: [node1, node2, node3]
    when: machines.$node.cluster.configured && !machines.$node.units.pacemaker.enabled
    nudge:
      ko: $node에서 systemctl is-enabled pacemaker 출력을 확인합니다.
      en: Check systemctl is-enabled pacemaker on $node.
    diagnosis: {ko: $node에서는 부팅할 때 클러스터가 시작되지 않습니다., en: $node doesn't start the cluster at boot.}
    command: {machine: $node, type: pcs cluster enable}
  - goal: [power, review, weaknesses]
    when: size(machines.node1.cluster.standby) > 0
    nudge: *status
    diagnosis: {ko: 대기 상태인 노드는 아무것도 넘겨받지 않습니다., en: 'A node is in standby, so it takes nothing over.'}
    command: {machine: node1, type: pcs node unstandby --all}
  - goal: [power, review, weaknesses]
    when: cib('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]")
    nudge: *constraints
    diagnosis: {ko: pcs resource ban이 만든 금지 제약 조건이 남아 있습니다., en: A ban from pcs resource ban is still in place.}
    command:
      machine: node1
      type: pcs constraint delete fact(cibValue('node1', "//rsc_location[starts-with(@id, 'cli-ban-')]", 'id'))
  - goal: [power, review, weaknesses]
    when: cib('node1', "//node_state//nvpair[starts-with(@name, 'fail-count-') and @value='INFINITY']")
    nudge: {ko: pcs resource failcount show 출력을 확인합니다., en: Check pcs resource failcount show.}
    diagnosis:
      ko: 기록된 실패는 원인을 고친 뒤에도 지울 때까지 그 노드를 막습니다.
      en: A recorded failure bars its node until you clean it up, even after the cause is fixed.
    command: {machine: node1, type: pcs resource cleanup; crm_resource --wait}
  - goal: power
    nudge: {ko: 서비스를 넘겨받을 노드도 준비되어 있어야 합니다., en: The node that takes over must be ready too.}
    diagnosis:
      ko: 모든 노드에 Tomcat과 애플리케이션이 있고 포트가 열려 있어야 합니다.
      en: Every node needs Tomcat, the application and the open port.
    command: {machine: node1, type: pcs status --full}
  - goal: review
    nudge: {ko: 지금 동작하는 설정도 장애나 재부팅 뒤에는 실패할 수 있습니다., en: What works now can still fail after a fault or a reboot.}
    diagnosis: {ko: 보고된 약점을 설정에서 찾아봅니다., en: Look for the reported weakness in the configuration.}
    command: {machine: node1, type: pcs config}

promises:
  - id: power
    served: 192.168.90.220
    oneHolder: 192.168.90.220
    succeeds: *blog
    under: [power-off]
