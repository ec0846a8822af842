after: web
text:
  - ko: 서버는 언젠가 고장 납니다. **클러스터**는 여러 머신(**노드**)이 서로를 지켜보다가 고장 난 쪽의 일을 넘겨받게 한 것입니다. 누가 살아 있는지는 **Corosync**가 알아내고,
      서비스(**리소스**)를 어디에서 실행할지는 **Pacemaker**가 정합니다. 관리자는 `pcs` 명령으로 둘을 다룹니다.
    en: Every server fails one day. In a **cluster**, several machines (**nodes**) watch each other and take over the work
      of one that fails. **Corosync** finds out who is alive; **Pacemaker** decides where each service (**resource**)
      runs. You talk to both through `pcs`.
  - ko: 직접 만들기 전에 완성된 클러스터를 먼저 만져 봅니다. 상태를 보고, web 리소스가 있는 노드의 전원을 뽑은 뒤, 다시 봅니다.
    en: Before you build one, try a finished cluster. Look at it, pull the plug of the node that has the resource web, and
      look again.
  - type: |
      node2# pcs status
      host# virsh destroy node1
      node2# sleep 30; pcs status
  - ko: 노드는 멀쩡하고 서비스만 죽었을 때는 다릅니다. 주기적인 **모니터**가 이를 발견하면 Pacemaker는 우선 그 자리에서 다시 시작합니다.
    en: It is different when only the service dies. A recurring **monitor** notices, and Pacemaker first tries again in the
      same place.
explainers:
  - id: restart
    title: {ko: "재시작할까, 옮길까", en: Restart or move}
    after: web
    story:
      ko: web은 node1을 가장 선호하고 그다음이 node2입니다. node1에서 클러스터 몰래 web을 두 번 멈춥니다.
      en: web likes node1 best, then node2. On node1 it is stopped twice behind the cluster's back.
    knob: {ko: 노드를 포기하는 실패 횟수, en: Failures before a node is given up}
    prepare: |
      node1# pcs resource meta web migration-threshold={{knob}}
    play: |
      node1# pcs resource debug-stop web
      wait# 15
      node1# pcs resource debug-stop web
      wait# 15
      node1# pcs resource failcount show web
    question:
      ko: 마지막에 web 리소스는 어느 노드에서 실행됩니까?
      en: Where does web run at the end?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: INFINITY
        gives: node1
        because:
          ko: 기본값입니다. 시작에 성공하는 한 몇 번이고 같은 노드에서 되살립니다.
          en: "The default: as long as it starts, it is revived on the same node again and again."
      - value: "2"
        gives: node2
        because:
          ko: 첫 실패에는 재시작하고, 두 번째 실패에서 한도에 닿아 node1을 떠납니다.
          en: The first failure brings a restart. The second reaches the limit, and web leaves node1.
      - value: "3"
        gives: node1
        shows: "node1: 2"
        because:
          ko: 두 번은 한도보다 적습니다. 횟수는 기억되므로 한 번 더 실패하면 옮겨 갑니다.
          en: "Two is below the limit. The count is remembered: one more failure would move it."
