# The way back from today's kinds of task to each earlier edition, newest first. src/lab/format/changes.ts describes the paths.
# Only requests, starts and checks go back. An old link teaches today's solution, unless its checks refuse that.

- edition: 1
  changes:
    access-rights/setup: |
      nodes# useradd {{account}}
      a# pcs resource create {{app}} ocf:pacemaker:Dummy meta target-role=Started
    access-rights/request:
      ko: >-
        **이 과제는 이전 판이며, 설정의 일부를 숨기면 통과하지 못합니다. 실제 클러스터에서는 암호를 숨기십시오.** `{{account}}` 계정이 모든
        노드에서 sudo 없이 클러스터의 상태와 설정을 볼 수 있게 하십시오.
      en: >-
        **This earlier edition of the task fails if you hide any of the configuration. On a real cluster, hide its passwords.**
        Let the account `{{account}}` see the cluster's status and configuration on every node, without sudo.
    access-rights/explanation:
      ko: >-
        이 풀이를 실제 클러스터에 쓰지 마십시오. 이 판의 과제에서는 계정이 하이퍼바이저의 암호를 읽을 수 있습니다. 암호를 숨기는 방법은 같은 유형의
        새 과제에 있습니다. ACL은 켜야 적용되고 CIB만 보호합니다. haclient 그룹의 멤버는 여전히 노드를 펜싱할 수 있습니다.
      en: >-
        Don't copy this solution to a real cluster: in this edition, the account can read the hypervisor's password. A new task of
        this kind shows how to hide it. ACLs apply once they are enabled, and protect only the CIB. A member of haclient can still
        fence a node.
    access-rights/source: null
    access-rights/prepare: |
      a# pcs acl role create viewer read xpath /cib
      a# pcs acl enable
      nodes# usermod -aG haclient {{account}}
    access-rights/checks/1/probe/run: test $(cibadmin -Q | wc -w) = $(su - {{account}} -c "cibadmin -Q" | wc -w)
    access-rights/checks/8..9: []
    access-rights/requirements/one-resource/request:
      ko: "`{{app}}` 리소스를 중지하고 시작할 수도 있어야 하지만, 그 리소스 이외의 설정은 바꿀 수 없어야 합니다."
      en: It must also be able to stop and start `{{app}}`, but change no setting outside that resource.
    access-rights/requirements/one-resource/checks/1..2: []
    access-rights/requirements/one-resource/mistake: a# pcs acl permission add viewer write xpath //resources; pcs acl user create {{account}} viewer

    capacity/checks/1/holds: size(['1', '2', '3'].filter(n, runs('{{app}}' + n) != '')) == 8 / {{need}} && runs('{{app}}{{vital}}') != ''
    capacity/checks/1/otherwise:
      ko: "{{node}} 노드만 남았을 때 실행된 개수가 메모리에 맞지 않거나 {{app}}{{vital}} 리소스가 빠졌습니다."
      en: With only {{node}} left, too many or too few of them ran, or {{app}}{{vital}} wasn't among them.
    capacity/checks/2/holds: >-
      size(['1', '2', '3'].filter(n, runs('{{app}}' + n) != '')) == 8 / {{need}} + 1 && runs('{{app}}{{vital}}') != '' &&
      machines.{{a}}.cluster.online.all(host, size(['1', '2', '3'].filter(n, runs('{{app}}' + n) == host)) <= 8 / {{need}})
    capacity/checks/2/otherwise:
      ko: 두 노드가 남았을 때 실행된 개수가 메모리에 맞지 않거나 {{app}}{{vital}} 리소스가 빠졌습니다.
      en: With two nodes left, too many or too few of them ran, or {{app}}{{vital}} wasn't among them.
    capacity/checks/7..9: []

    change-volume/checks: null
    cold-start/checks: null
    failure-detection/checks/0..1: []
    node-rule/checks/6..7: []
    operation-timing/requirements/slow-stop/onBase/pair/request: null
    operation-timing/requirements/slow-stop/onBase/pair/checks: null
    recovery-policy/checks/3..4: []
    self-fencing/requirements/shared-disk/setup: null
    self-fencing/requirements/shared-disk/values: {sbdDisk: [/dev/vdb]}
