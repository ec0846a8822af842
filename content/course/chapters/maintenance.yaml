after: web
text:
  - ko: |
      클러스터는 계획된 작업과 장애를 구별하지 못합니다. 데이터베이스를 수동으로 재시작하면 Pacemaker가 모니터 실패로 보고 업그레이드 도중에 리소스를 복구하거나 노드를 펜싱할 수도 있습니다. 그러므로 작업 전에 클러스터에 알려야 합니다. 커널 업데이트처럼 머신을 작업할 때는 스탠바이를, 설정 변경처럼 서비스를 작업할 때는 유지보수 모드를 씁니다.
    en: |
      A cluster can't tell planned work from a failure. If you restart a database by hand, Pacemaker may see a failed monitor operation and recover the resource, or even fence the node, in the middle of your upgrade. So tell the cluster before you start. Use standby for work on a machine, such as a kernel update, and maintenance mode for work on a service, such as reconfiguring it.
  - ko: |
      ### 스탠바이: 노드 비우기

      **스탠바이**(standby) 상태의 노드는 리소스를 실행하지 않지만 멤버로 남아 투표는 계속합니다. 이 설정은 CIB에 저장되어 재부팅해도 유지되므로 노드를 점검하기 전에 서비스가 돌아오는 일이 없습니다.
    en: |
      ### Standby: empty a node

      A node in **standby** runs no resources, but stays a member and keeps voting. The setting is stored in the CIB, so it survives a reboot, and services don't return before you have checked the node.
  - type: |
      node1# pcs node standby node1 --wait
  - show: node1# pcs status | grep -E 'standby|Online|web'
    notes:
      - at: standby
        ko: node1이 비었습니다. 리소스가 아직 중지 중이면 `standby (with active resources)`로 표시됩니다.
        en: node1 is empty. While resources are still stopping, this reads `standby (with active resources)`.
      - at: web
        ko: web은 정상적으로 중지된 뒤 다음 후보 노드에서 시작되었습니다.
        en: web was stopped cleanly and started on the next best node.
  - ko: |
      롤링 업데이트는 한 번에 한 노드씩 진행합니다. 스탠바이로 바꾸고, 그 노드의 클러스터를 중지하고, 업데이트와 재부팅을 한 뒤, 클러스터를 시작하고 스탠바이를 해제합니다. 다음 노드로 넘어가기 전에 `pcs status`를 확인합니다.
    en: |
      For a rolling update, do the following on one node at a time. Put it in standby, stop the cluster on it, update and reboot it, start the cluster, and end standby. Check `pcs status` before you go on to the next node.
  - type: |
      node1# pcs cluster stop; pcs cluster start --wait
      node1# pcs node unstandby node1 --wait
  - ko: |
      ### 유지보수 모드: 손대지 않기

      **유지보수 모드**(maintenance mode)에서는 리소스가 그대로 실행되지만 클러스터가 감시하지도, 시작하거나 중지하지도 않습니다. 수동으로 재시작해도 되는 대신 죽어도 복구되지 않습니다. 작업에 필요한 가장 좁은 범위를 고릅니다.

      | 범위 | 명령 |
      |---|---|
      | 리소스 하나 | `pcs resource meta web maintenance=true` |
      | 노드 하나 | `pcs node maintenance node1` |
      | 클러스터 전체 | `pcs property set maintenance-mode=true` |
    en: |
      ### Maintenance mode: hands off

      In **maintenance mode**, resources keep running, but the cluster doesn't monitor, start or stop them. You can restart them by hand, and nothing recovers them if they crash. Choose the smallest scope that covers your work:

      | Scope | Command |
      |---|---|
      | One resource | `pcs resource meta web maintenance=true` |
      | One node | `pcs node maintenance node1` |
      | Whole cluster | `pcs property set maintenance-mode=true` |
  - figure: standby
  - ko: |
      `pcs resource unmanage`도 유지보수 모드와 비슷하지만 `--monitor`를 붙이지 않으면 모니터 작업은 계속됩니다. 되돌릴 때는 `pcs resource manage`에 같은 옵션을 붙입니다.

      이제 클러스터 전체를 유지보수 모드로 바꾸어 봅니다.
    en: |
      `pcs resource unmanage` is similar to maintenance mode, but leaves the monitor running unless you add `--monitor`. `pcs resource manage`, with the same option, reverses it.

      Now put the whole cluster in maintenance mode.
  - type: |
      node1# pcs property set maintenance-mode=true
  - show: node1# pcs status | grep -E 'DISABLED|attempt|web'
    notes:
      - at: DISABLED
        ko: 이 문구가 보이는 동안에는 페일오버가 일어나지 않습니다.
        en: While you see this banner, there is no failover.
      - at: web
        ko: 마지막으로 확인한 상태일 뿐, 지금은 검사하지 않습니다.
        en: This is the last known state. It is no longer being checked.
  - ko: |
      유지보수 모드를 끝내기 전에 각 서비스를 원래대로, 즉 같은 노드에서 실행 중인 상태로 되돌려 놓습니다.
    en: |
      Before you end maintenance mode, put each service back the way the cluster left it: running, and on the same node.
  - type: |
      node1# pcs property unset maintenance-mode
  - ko: |
      유지보수 모드가 끝나면 모니터 작업이 재개됩니다. 중지한 채로 둔 서비스는 실패로 기록되고 재시작됩니다. 서비스를 다른 노드에서 시작했다면 먼저 `pcs resource refresh`를 실행해, 클러스터가 그 위치를 파악하고 하나를 더 시작하지 않게 해야 합니다.
    en: |
      When maintenance mode ends, the monitor operations resume. A service that you left stopped is then recorded as failed, and restarted. If you started one on a different node, run `pcs resource refresh` first, so that the cluster finds it there and doesn't start a second copy.
mistakes:
  ko: |
    - **유지보수 모드를 켜 둔 채 잊는 것.** 서비스는 돌아가므로 장애가 복구되지 않을 때까지 아무도 모릅니다.
    - **유지보수 모드에서 노드를 재부팅하는 것.** 리소스가 미리 옮겨 가지 않습니다. 이때는 스탠바이를 쓰십시오.
    - **노드 이름을 생략하는 것.** 명령을 입력한 노드에 적용됩니다.
  en: |
    - **Leaving maintenance mode on.** The services run, so nobody notices until a failure isn't recovered.
    - **Rebooting a node in maintenance mode.** Its resources aren't moved first. Use standby for that.
    - **Omitting the node's name.** The command then applies to the node on which you type it.
summary:
  ko: |
    - 머신을 작업할 때는 스탠바이를, 서비스를 작업할 때는 유지보수 모드를 씁니다.
    - 쿼럼이 유지되도록 한 번에 한 노드씩 업데이트합니다.
  en: |
    - Use standby to work on a machine, and maintenance mode to work on a service.
    - Update one node at a time, so that the cluster keeps quorum.
explainers:
  - id: standby
    title: {ko: 노드 작업 준비, en: Preparing a node for work}
    after: web
    story:
      ko: 아래의 세 명령은 모두 노드를 작업에서 빼는 것처럼 보입니다. web을 실행 중인 node1에 하나씩 적용해 보십시오. web의 다음 후보는 node2입니다.
      en: These three commands all sound as if they took a node out of service. Try each on node1, which runs web. The second choice for web is node2.
    knob: {ko: 명령, en: Command}
    stops:
      - {value: pcs node standby node1, label: standby}
      - {value: pcs node maintenance node1, label: maintenance}
      - {value: pcs cluster disable node1, label: disable}
    draws: [placement, bans, boot]
    prepare: |
      node1# pcs cluster enable --all
    play: |
      node2# {{knob}}
      wait# 5
      node2# pcs resource
    question:
      ko: web은 어디에서 실행됩니까?
      en: Where does web run?
    gauge: {kind: runs, resource: web, nodes: 3}
    settings:
      - value: pcs node standby node1
        gives: node2
        because:
          ko: node1이 비워지므로 머신을 작업할 수 있습니다.
          en: node1 is emptied, so you can work on the machine.
      - value: pcs node maintenance node1
        gives: node1
        shows: unmanaged
        because:
          ko: web은 계속 실행되지만 관리 대상에서 빠지므로 서비스를 작업할 수 있습니다.
          en: web keeps running but is unmanaged, so you can work on the service.
      - value: pcs cluster disable node1
        gives: node1
        because:
          ko: "`disable`은 다음 부팅 때 클러스터가 시작되지 않게 할 뿐입니다."
          en: "`disable` only keeps the cluster from starting at the next boot."
questions:
  - id: maintenance-empty
    task:
      ko: node1의 펌웨어를 교체해야 합니다. 투표하는 멤버로는 남겨 두고 모든 리소스를 다른 노드로 옮기십시오.
      en: node1 needs new firmware. Move all resources off it, but keep it in the cluster as a voting member.
    machine: node2
    solution: pcs node standby node1
    wrong: pcs node maintenance node1
    check: |
      node2# pcs status | grep 'Node node1: standby' && pcs resource status | grep 'web.*Started node[23]'
    because:
      ko: node1이 스탠바이 상태가 되어 아무것도 실행하지 않으면서 투표는 계속합니다.
      en: "node1 is in standby: it runs nothing and still votes."
  - id: maintenance-forgotten
    prepare: |
      node1# pcs resource meta web maintenance=true; sleep 5; pcs resource debug-stop web; sleep 60
    show: node1# pcs status | grep -E 'Online|web'
    ask:
      ko: web이 1분째 응답하지 않는데 클러스터는 아무것도 하지 않습니다. 이유는 무엇입니까?
      en: web has been down for a minute, and the cluster does nothing. Why?
    choices:
      - ko: 클러스터가 web을 관리하지 않고 있습니다.
        en: The cluster has been told to leave web alone.
      - ko: node1이 스탠바이 상태입니다.
        en: node1 has been put in standby.
      - ko: 펜싱이 끝나기를 기다리고 있습니다.
        en: The cluster is waiting for fencing to finish.
    evidence:
      at: unmanaged|maintenance
      ko: 유지보수 모드에서는 감시도 복구도 하지 않습니다. `Started`는 마지막으로 확인한 상태입니다.
      en: In maintenance mode, nothing is monitored or recovered. `Started` is the last known state.
  - id: maintenance-hands-off
    task:
      ko: "`web`을 직접 업그레이드하려고 합니다. web은 실행 중인 채로 두고, 직접 중지해도 클러스터가 다시 시작하지 않게 하십시오."
      en: You want to upgrade `web` by hand. Leave it running, but keep the cluster from restarting it when you stop it.
    machine: node1
    check: |
      node1# pcs resource debug-monitor web
      node1# pcs resource debug-stop web; sleep 20; ! pcs resource debug-monitor web
      node2# ! pcs resource debug-monitor web
    solution: pcs resource meta web maintenance=true
    wrong: pcs node standby node1
    because:
      ko: 시험 삼아 web을 직접 중지했지만 클러스터가 개입하지 않았습니다.
      en: web was stopped by hand as a test, and the cluster did not interfere.
