after: fencing
text:
  - ko: haclient 그룹의 사용자는 CIB 전체를 바꿀 수 있습니다. ACL을 켜면 **역할**이 허용한 것만 할 수 있습니다. root와 hacluster는 언제나 예외입니다. 역할은 CIB와 함께 복제되지만
      계정은 노드마다 만들어야 합니다.
    en: A user in the group haclient may change the whole CIB. Once ACLs are on, they may do only what their **roles**
      allow; root and hacluster are always exempt. Roles travel with the CIB, but the account must be made on each node.
  - type: |
      node1-4# adduser -G haclient rouser; echo centos | passwd --stdin rouser
      node4# pcs acl role create read-only read xpath /cib; pcs acl user create rouser read-only
      node4# pcs acl enable; pcs acl
      node4# su - rouser -c 'pcs status nodes'
  - ko: ACL이 지키는 것은 CIB뿐입니다. 클러스터 정지처럼 pcsd를 거치는 일에는 pcsd의 권한이 따로 적용됩니다.
    en: ACLs guard only the CIB. What goes through pcsd, such as stopping the cluster, is subject to pcsd's own permissions.
explainers:
  - id: roles
    title: {ko: 읽기 전용 사용자, en: A user who may only read}
    after: web
    story:
      ko: ACL이 켜져 있고 읽기 역할만 가진 사용자가 node1의 web을 끄려 합니다.
      en: ACLs are on. A user whose role only reads tries to switch off web, which is on node1.
    knob: {ko: ACL 명령, en: ACL command}
    prepare: |
      node1# adduser -G haclient rouser
      node1# pcs acl role create watcher read xpath /cib; pcs acl user create rouser watcher; pcs acl enable
    play: |
      node1# {{knob}}
      node1# su - rouser -c 'pcs resource disable web'
      wait# 5
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: ""
        gives: node1
        shows: Permission denied
        because:
          ko: CIB가 변경을 거절합니다.
          en: The CIB refuses the change.
      - value: pcs acl permission add watcher write id web
        gives: ""
        because:
          ko: 이제 이 리소스 하나는 바꿀 수 있습니다.
          en: Now this one resource may be changed.
      - value: pcs acl disable
        gives: ""
        because:
          ko: ACL이 꺼지면 역할은 무시되고 haclient 그룹은 무엇이든 합니다.
          en: With ACLs off, roles mean nothing, and the group haclient may do anything.
