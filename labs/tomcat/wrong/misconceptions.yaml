- when: >-
    size(resources('IPaddr2 ip=192.168.90.220')) > 0 && !cib('node1', '//rsc_colocation/resource_set')
    && resources('heartbeat:tomcat|systemd:tomcat|service:tomcat|tomcat.service').exists(r, size(r.parents) == 0
    && !cib('node1', "//rsc_colocation[@rsc='" + r.id + "' or @with-rsc='" + r.id + "']"))
  ko: >-
    Tomcat과 가상 IP는 한 서비스이므로 같은 노드에서 실행될 것 같습니다.
    그러나 클러스터는 둘의 관계를 모르므로 서로 다른 노드에 둘 수 있습니다.
    한 그룹에 넣거나 코로케이션하십시오.
  en: >-
    Tomcat and its virtual IP make one service, so they seem to stay together.
    But the cluster doesn't know that, and may put them on different nodes.
    Put them in one group, or colocate them.
  explains: [service]
  attempts:
    - from: wrong/ungrouped.sh

- when: >-
    ['node1', 'node2', 'node3'].exists_one(n,
    file(n, '/var/lib/tomcat/webapps/ROOT.war') + files(n, '/var/lib/tomcat/webapps/ROOT') != '')
    && !resources('Filesystem').exists(r, r.parameters.directory.contains('tomcat'))
    && ['node1', 'node2', 'node3'].all(n, file(n, '/var/lib/tomcat/ROOT.war') == '')
  ko: >-
    클러스터가 Tomcat을 옮기므로 애플리케이션은 한 노드에만 배포하면 된다고 생각하기 쉽습니다.
    그러나 클러스터는 Tomcat을 중지하고 시작할 뿐 파일을 복사하지 않으며, 각 노드는 자기 `webapps`를 읽습니다.
    모든 노드에 `ROOT.war`를 배포하십시오.
  en: >-
    The cluster moves Tomcat, so deploying the application on one node seems enough.
    But it only stops and starts Tomcat, and copies no files: each node reads its own `webapps`.
    Deploy `ROOT.war` on every node.
  explains: [application, power]
  attempts:
    - replace:
        node{1..3}; do ssh $n cp: node3; do ssh $n cp
