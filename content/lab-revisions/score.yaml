# Written by `npm run keep-revisions`. Results are graded by these definitions: do not edit them.
# The newest comes first. Each of the others is the one above it with its `changes` (src/lab/format/changes.ts).
- revision: 2c4dc9da22685445
  releases:
    - 1.1.0
    - 1.2.0
    - 1.3.0
    - 1.4.0
  lab:
    id: score
    format: 12
    enforcesLabels: false
    title:
      ko: INFINITY와 점수
      en: INFINITY and scores
    world: ready
    machines:
      - node4
      - node1
      - node2
      - node3
    tolerated:
      - fencing-disabled
    goals:
      - id: priorities
        text:
          ko: 리소스 A의 우선순위는 5, B의 우선순위는 50입니다.
          en: Resource A has priority 5, and B has priority 50.
        checks:
          - holds: "'A' in machines.node4.cluster.resources"
            otherwise:
              ko: 리소스 A가 없습니다.
              en: There is no resource A.
          - holds: "'B' in machines.node4.cluster.resources"
            otherwise:
              ko: 리소스 B가 없습니다.
              en: There is no resource B.
          - holds: "['A', 'B'].all(id, resource(id).agent.endsWith(':Dummy'))"
            otherwise:
              ko: A와 B는 Dummy 리소스여야 합니다.
              en: A and B must be Dummy resources.
          - holds: score(meta('A', 'priority')) == 5
            otherwise:
              ko: A의 메타 속성 priority가 5가 아닙니다.
              en: The meta attribute priority of A is not 5.
          - holds: score(meta('B', 'priority')) == 50
            otherwise:
              ko: B의 메타 속성 priority가 50이 아닙니다.
              en: The meta attribute priority of B is not 50.
      - id: locations
        text:
          ko: A는 node1을 100점, node2를 10점만큼 선호하고, B는 node2를 1000점만큼 선호합니다.
          en: A prefers node1 with a score of 100 and node2 with 10. B prefers node2 with 1000.
        checks:
          - holds: preference('node1', 'A') == 100
            otherwise:
              ko: node1.example.com에서 A의 위치 점수 합계가 100점이 아닙니다.
              en: The location scores of A on node1.example.com don't add up to 100.
          - holds: preference('node2', 'A') == 10
            otherwise:
              ko: node2.example.com에서 A의 위치 점수 합계가 10점이 아닙니다.
              en: The location scores of A on node2.example.com don't add up to 10.
          - holds: preference('node2', 'B') == 1000
            otherwise:
              ko: node2.example.com에서 B의 위치 점수 합계가 1000점이 아닙니다.
              en: The location scores of B on node2.example.com don't add up to 1000.
          - holds: preference('node1', 'B') == 0 && ['node3', 'node4'].all(n, preference(n, 'A') == 0 && preference(n, 'B') == 0)
            otherwise:
              ko: A 또는 B에 다른 위치 제약 조건이 더 있습니다.
              en: A or B has further location constraints.
      - id: together
        text:
          ko: B는 항상 A와 같은 노드에서 실행됩니다.
          en: B always runs on the same node as A.
        checks:
          - holds: follows('B', 'A')
            otherwise:
              ko: B가 반드시 A를 따르게 하는 제약 조건이 없습니다. 점수와 방향을 확인합니다. "B with A"와 "A with B"는 다릅니다.
              en: 'No constraint forces B to follow A. Check the score and the direction: "B with A" is not "A with B".'
      - id: scores
        text:
          ko: 두 리소스가 모두 node2에서 실행되고, node2에서 A의 점수는 1010에 두 리소스의 스티키니스를 더한 값입니다.
          en: Both run on node2, where A scores 1010 plus the stickiness of both.
        settling: "!idle"
        checks:
          - running:
              resource: A
              on: node2
          - running:
              resource: B
              on: node2
          - probe:
              machine: node4
              run: crm_simulate -sL
              shows: "A allocation score on node2\\.example\\.com: (1010|1012|2010)$"
            otherwise:
              ko: crm_simulate -sL에서 A의 node2 점수가 1012도, 2010(스티키니스가 500일 때)도 아닙니다.
              en: In crm_simulate -sL, the score of A on node2 is neither 1012 nor, with a stickiness of 500, 2010.
      - id: stickiness
        text:
          ko: 모든 리소스의 스티키니스가 500입니다.
          en: Every resource has a stickiness of 500.
        checks:
          - holds: "['A', 'B'].all(id, score(meta(id, 'resource-stickiness')) == 500)"
            otherwise:
              ko: A와 B에 적용되는 resource-stickiness가 500이 아닙니다.
              en: The resource-stickiness in effect for A and B is not 500.
          - holds: machines.node4.cluster.resources.all(id, score(meta(id, 'resource-stickiness')) == 500)
            otherwise:
              ko: A와 B 외에 resource-stickiness가 500이 아닌 리소스가 있습니다.
              en: A resource other than A and B has a resource-stickiness that is not 500.
    exam:
      - id: standby
        title:
          ko: node2를 스탠바이로 전환합니다.
          en: node2 is put into standby.
        weight: 1
        do:
          - run:
              machine: node4
              command: pcs node standby node2.example.com
        expect:
          - within: 30
            holds: runs('A') == 'node1' && runs('B') == 'node1'
            text:
              ko: A와 B가 함께 node1로 이동합니다.
              en: A and B move to node1 together.
      - id: back
        title:
          ko: node2를 스탠바이로 전환했다가 복귀시킵니다.
          en: node2 returns from standby.
        weight: 1
        do:
          - run:
              machine: node4
              command: pcs node standby node2.example.com --wait=60
          - run:
              machine: node4
              command: pcs node unstandby node2.example.com --wait=60
        expect:
          - within: 30
            holds: "!('node2.example.com' in machines.node4.cluster.standby) && runs('A') == 'node1' && runs('B') == 'node1'"
            text:
              ko: 스티키니스가 500이므로 두 리소스 모두 node1에 머뭅니다(1100 대 1010).
              en: With a stickiness of 500, both stay on node1 (1100 against 1010).
    promises:
      - id: failure
        served: A
        succeeds: node4# test "$(crm_resource -r A -WQ)" = "$(crm_resource -r B -WQ)"
        under:
          - kill
        within: 70
  files:
    before.sh: |
      # A running cluster of four nodes. This lab fences nothing.
      node4# pcs host auth -u hacluster -p centos node1.example.com node2.example.com node3.example.com node4.example.com
      node4# pcs cluster setup ha_cluster_lab node1.example.com node2.example.com node3.example.com node4.example.com --enable --start --wait=120
      node4# pcs property set stonith-enabled=false
- revision: c1e1270b83d19004
  releases:
    - 1.0.0
  changes:
    lab/format: 11
- revision: e2dad99183af8c58
  releases:
    - 0.13.0
  changes:
    lab/format: 10
    lab/goals/priorities/text/ko: 리소스 A의 priority는 5, B의 priority는 50입니다.
    lab/goals/scores/text/ko: 두 리소스가 모두 node2에서 실행되고, node2에서 A의 점수는 1010에 두 리소스의 stickiness를 더한 값입니다.
    lab/goals/scores/checks/2/otherwise/ko: crm_simulate -sL에서 A의 node2 점수가 1012도, 2010(stickiness가 500일 때)도 아닙니다.
    lab/goals/stickiness/text/ko: 모든 리소스의 stickiness가 500입니다.
    lab/exam/standby/title/ko: node2를 standby로 전환합니다.
    lab/exam/back/title/ko: node2가 standby였다가 복귀합니다.
    lab/exam/back/expect/0/text/ko: stickiness가 500이므로 두 리소스 모두 node1에 머뭅니다(1100 대 1010).
- revision: 8427341f5a0d3220
  releases:
    - 0.10.0
    - 0.11.0
    - 0.12.0
    - 0.12.1
    - 0.12.2
  changes:
    lab/format: 9
    lab/goals/stickiness/checks/1..2: []
    lab/exam/2..2:
      - id: failure
        title:
          ko: node2에서 A에 장애가 발생합니다.
          en: A fails on node2.
        weight: 1
        do:
          - run:
              machine: node2
              command: crm_resource --resource A --force-stop
        expect:
          - within: 70
            holds: runs('A') != '' && runs('B') == runs('A') && !resource('A').failed && cib('node4', "//lrm_rsc_op[@id='A_last_failure_0']")
            text:
              ko: 모니터가 장애를 감지하고 클러스터가 A를 다시 시작합니다.
              en: The monitor detects the failure, and the cluster restarts A.
    lab/promises: null
- revision: 87073faa97992663
  releases:
    - 0.9.0
  changes:
    lab/format: 8
    lab/goals/priorities/checks/2..3: []
- revision: 8007247db5eea9d1
  releases:
    - 0.3.0
    - 0.4.0
    - 0.5.0
    - 0.6.0
    - 0.7.0
    - 0.8.0
    - 0.8.1
  changes:
    lab/format: 2
    lab/enforcesLabels: null
    lab/tolerated: null
    lab/goals/priorities/checks/2/holds: resource('A').meta.priority == '5'
    lab/goals/priorities/checks/3/holds: resource('B').meta.priority == '50'
    lab/goals/locations/checks/0..3:
      - holds: cib('node4', "//rsc_location[@rsc='A'][@node='node1.example.com' and @score=100 or rule[@score=100]/expression/@value='node1.example.com']")
        otherwise:
          ko: A에 node1.example.com을 100점으로 선호하는 위치 제약 조건이 없습니다.
          en: No location constraint gives A a score of 100 on node1.example.com.
      - holds: cib('node4', "//rsc_location[@rsc='A'][@node='node2.example.com' and @score=10 or rule[@score=10]/expression/@value='node2.example.com']")
        otherwise:
          ko: A에 node2.example.com을 10점으로 선호하는 위치 제약 조건이 없습니다.
          en: No location constraint gives A a score of 10 on node2.example.com.
      - holds: cib('node4', "//rsc_location[@rsc='B'][@node='node2.example.com' and @score=1000 or rule[@score=1000]/expression/@value='node2.example.com']")
        otherwise:
          ko: B에 node2.example.com을 1000점으로 선호하는 위치 제약 조건이 없습니다.
          en: No location constraint gives B a score of 1000 on node2.example.com.
    lab/goals/locations/checks/3/holds: "!cib('node4', \"/cib/configuration/constraints[count(rsc_location[@rsc='A' or @rsc='B']) > 3]\")"
    lab/goals/together/checks/0..0:
      - holds: cib('node4', '//rsc_colocation')
        otherwise:
          ko: 코로케이션 제약 조건이 없습니다.
          en: There is no colocation constraint.
    lab/goals/together/checks/0/holds: null
    lab/goals/together/checks/0/probe:
      machine: node4
      run: cibadmin -Q > /tmp/cib.xml; CIB_file=/tmp/cib.xml cibadmin --delete-all --force --xpath '//rsc_location | //meta_attributes | //transient_attributes'; crm_simulate -sx /tmp/cib.xml
      shows: "A allocation score on (\\S+): \\d+\\n[\\s\\S]*B allocation score on \\1: -INFINITY"
    lab/goals/stickiness/checks/0/holds: "['A', 'B'].all(id, resource(id).meta['resource-stickiness'] == '500')"
- revision: 235fc0692d357656
  releases:
    - 0.1.0
    - 0.2.0
  print: 323ff678829338fe
  changes:
    lab/format: null
    lab/goals/priorities/text/en: Resource A has priority 5, B has priority 50.
    lab/goals/priorities/checks/0..4:
      - holds: "'A' in machines.node4.cluster.resources && 'B' in machines.node4.cluster.resources"
        otherwise:
          ko: 리소스 A와 B가 아직 없습니다.
          en: Resources A and B aren't there yet.
      - holds: "'priority' in machines.node4.cluster.resources.A.meta && machines.node4.cluster.resources.A.meta.priority == '5' && 'priority' in machines.node4.cluster.resources.B.meta && machines.node4.cluster.resources.B.meta.priority == '50'"
        otherwise:
          ko: priority는 메타 속성입니다. meta 뒤에 적습니다.
          en: The priority is a meta attribute; it stands behind meta.
    lab/goals/priorities/level: required
    lab/goals/locations/text/ko: A는 node1을 100, node2를 10만큼, B는 node2를 1000만큼 선호합니다.
    lab/goals/locations/text/en: A prefers node1 by 100 and node2 by 10; B prefers node2 by 1000.
    lab/goals/locations/checks/0..4:
      - probe:
          machine: node4
          run: cibadmin -Q -A "//rsc_location[@rsc='A' and @node='node1.example.com' and @score='100']" >/dev/null && cibadmin -Q -A "//rsc_location[@rsc='A' and @node='node2.example.com' and @score='10']" >/dev/null
        otherwise:
          ko: A의 위치 제약이 node1=100, node2=10이 아닙니다. 노드는 클러스터가 아는 이름으로 부릅니다.
          en: A's location constraints aren't node1=100 and node2=10. Call the nodes by the names that the cluster knows.
      - probe:
          machine: node4
          run: cibadmin -Q -A "//rsc_location[@rsc='B' and @node='node2.example.com' and @score='1000']" >/dev/null
        otherwise:
          ko: B의 위치 제약이 node2=1000이 아닙니다.
          en: B's location constraint isn't node2=1000.
    lab/goals/locations/level: required
    lab/goals/together/text/ko: B는 언제나 A와 함께 있습니다.
    lab/goals/together/text/en: B is always where A is.
    lab/goals/together/checks/0..2:
      - probe:
          machine: node4
          run: cibadmin -Q -A "//rsc_colocation[@rsc='B' and @with-rsc='A' and @score='INFINITY']" >/dev/null
        otherwise:
          ko: B가 A를 따르는 INFINITY 제약이 없습니다. "B with A"와 "A with B"는 다릅니다.
          en: No constraint makes B follow A with INFINITY. "B with A" and "A with B" differ.
    lab/goals/together/level: required
    lab/goals/scores/text/ko: 둘 다 node2에서 실행되고, node2에서 A의 점수는 1010입니다(stickiness가 있으면 2010).
    lab/goals/scores/text/en: Both run on node2, where A scores 1010 (2010 with stickiness).
    lab/goals/scores/checks/0..3:
      - probe:
          machine: node4
          run: crm_simulate -sL
          shows: "^pcmk__primitive_assign: A allocation score on node2\\.example\\.com: (1010|2010)$"
        otherwise:
          ko: node2에서 A의 점수가 1010도 2010도 아닙니다(crm_simulate -sL). 함께 있어야 하는 B의 점수가 A에 더해집니다.
          en: A's score on node2 is neither 1010 nor 2010 (crm_simulate -sL). What B, which must be with it, scores is added to A's.
      - holds: "'A' in machines.node4.cluster.resources && machines.node4.cluster.resources.A.running == ['node2.example.com'] && 'B' in machines.node4.cluster.resources && machines.node4.cluster.resources.B.running == ['node2.example.com']"
        otherwise:
          ko: A와 B가 아직 node2에서 실행되지 않습니다.
          en: A and B don't run on node2 yet.
    lab/goals/scores/level: required
    lab/goals/stickiness/text/ko: 모든 리소스가 지금 있는 곳에 500만큼 머무르려 합니다.
    lab/goals/stickiness/text/en: Every resource wants to stay where it is by 500.
    lab/goals/stickiness/checks/0..1:
      - probe:
          machine: node4
          run: pcs resource defaults config
          shows: resource-stickiness=500
        otherwise:
          ko: 리소스의 기본값에 resource-stickiness=500이 없습니다.
          en: The resource defaults lack resource-stickiness=500.
    lab/goals/stickiness/level: extended
    lab/exam/standby/title/ko: node2가 standby가 됩니다.
    lab/exam/standby/title/en: node2 goes into standby.
    lab/exam/standby/weight: null
    lab/exam/standby/expect/0/holds: machines.node4.cluster.resources.A.running == ['node1.example.com'] && machines.node4.cluster.resources.B.running == ['node1.example.com']
    lab/exam/standby/expect/0/text/ko: A와 B가 함께 node1로 옮겨집니다.
    lab/exam/back/title/ko: node2가 standby였다가 돌아옵니다.
    lab/exam/back/title/en: node2 was in standby and comes back.
    lab/exam/back/weight: null
    lab/exam/back/expect/0..1:
      - within: 60
        holds: "!('node2.example.com' in machines.node4.cluster.standby) && machines.node4.cluster.resources.A.running == ['node1.example.com'] && machines.node4.cluster.resources.B.running == ['node1.example.com']"
        text:
          ko: 500의 stickiness로 둘 다 node1에 머무릅니다(1100 대 1010).
          en: With a stickiness of 500 both stay on node1 (1100 against 1010).
    lab/exam/failure/title/ko: node2에서 A가 사라집니다.
    lab/exam/failure/title/en: A dies on node2.
    lab/exam/failure/weight: null
    lab/exam/failure/do/0/run/command: rm -f /run/Dummy-A.state
    lab/exam/failure/expect/0..1:
      - within: 30
        holds: machines.node4.cluster.resources.A.running == ['node2.example.com'] && !machines.node4.cluster.resources.A.failed && cib('node4', "//node_state[@uname='node2.example.com']//lrm_rsc_op[@id='A_last_failure_0']")
        text:
          ko: 모니터가 알아채고 다시 시작합니다.
          en: The monitor notices and starts it again.
