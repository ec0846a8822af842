nodes: [node1, node2, node3, node4]
differedAtFirst: true
faults: [exam standby, power-off node4]
show: ["su - cluster-monitor -c 'crm_resource --locate -r web; crm_attribute -n maintenance-mode -v false || echo refused'"]
standIns:
  - name: search path
    note: Users get `/usr/sbin` on their path, as they do on CentOS.
    setup: echo 'PATH=$PATH:/usr/sbin' > /etc/profile.d/sbin.sh
wrong:
  not-enabled:
    attempt: {without: acl enable}
    faults: [exam standby]
    fails: refused
    says: until then every member of haclient may change anything
    seen:
      1-exam-standby: ['node4: Node node1.example.com: standby', 'node4: web .*Stopped \(disabled\)']
    unseen:
      solved: [refused]
