- when: cib('node4', '//acl_target/role') && !same(option('enable-acl'), 'true')
  ko: >-
    읽기 전용 역할을 받은 사용자는 제한된 것처럼 보입니다.
    그러나 역할은 ACL이 켜져 있을 때만 적용되며, 그 전에는 haclient의 모든 사용자가 무엇이든 바꿀 수 있습니다.
    ACL을 켜십시오.
  en: >-
    A user with a read-only role looks restricted.
    But roles count only while ACLs are enabled, and until then every member of haclient may change anything.
    Enable them.
  explains: [role, refused, standby]
  attempts:
    - without: acl enable

- when: >-
    cib('node4', "//acl_permission[@kind='read'][@xpath='/cib/configuration']")
    && !cib('node4', "//acl_role[acl_permission[@xpath='/cib' or @xpath='/cib/status']]"
    + "[@id=//acl_target[@id='cluster-monitor']/role/@id or @id=//acl_group/role/@id]")
  ko: >-
    설정만 읽을 수 있으면 다 볼 수 있을 것 같습니다.
    그러나 무엇이 어디서 실행되는지는 CIB의 status 영역에 따로 있습니다.
    역할이 CIB 전체를 읽게 하십시오.
  en: >-
    The configuration seems to be all that there is to read.
    But what runs where is in the CIB's status section, beside it.
    Let the role read the whole CIB.
  explains: [role, reads]
  attempts:
    - from: wrong/narrow.sh

- when: >-
    inGroup('node4', 'cluster-monitor', 'haclient') && same(option('enable-acl'), 'true')
    && ['node1', 'node2', 'node3'].all(n, size(groups(n, 'cluster-monitor')) == 0)
  ko: >-
    ACL은 모든 노드에 저절로 전달되므로 사용자도 어디에나 있을 것 같습니다.
    그러나 공유되는 것은 CIB뿐이고, 리눅스 계정은 머신마다 따로 있습니다.
    각 노드에 계정을 만드십시오.
  en: >-
    The ACL reaches every node by itself, so the user seems to exist everywhere.
    But only the CIB is shared, and a Linux account belongs to one machine.
    Create it on each node.
  explains: [everywhere, node4-off]
  attempts:
    - without:
        - 'node1# '
        - 'node2# '
        - 'node3# '
