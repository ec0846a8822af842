kernels: true
nodes: [node1, node2, node3, node4]
recovery: 30
faults: [power-off node1]
patience: 45
show: [curl -sm 30 192.168.90.220:8080/ | grep -o 'Cluster blog']
standIns:
  - name: Tomcat
    note: Debian's Tomcat 10 stands in for Tomcat 9, without its welcome page.
    setup: rm -r /var/lib/tomcat10/webapps/ROOT; ln -s tomcat10 /var/lib/tomcat; mv /lib/systemd/system/{tomcat10,tomcat}.service
wrong:
  one-copy:
    attempt: {replace: {'node{1..3}; do ssh $n cp': 'node3; do ssh $n cp'}}
    faults: [node2# pcs node standby node1.example.com node2.example.com, wait# 90, look]
    fails: application
    says: each node reads its own `webapps`
    seen:
      solved: ['tomcat_service .*Started node1']
      look-3: ['tomcat_service .*Started node3', 'node4: Cluster blog']
    unseen:
      solved: [Cluster blog]
    differedAtFirst: true
