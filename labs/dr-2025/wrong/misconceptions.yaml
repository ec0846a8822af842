- common: sites-swapped
  explains: [roles]
  attempts:
    - replace:
        pcs dr set-recovery-site node3.example.com: >-
          ssh node3 'pcs host auth -u hacluster -p centos node{1,2}.example.com;
          pcs dr set-recovery-site node1.example.com'

- when: >-
    machines.node3.site.role == 'RECOVERY'
    && ['node1', 'node2'].all(n, !machines[n].running || !machines[n].cluster.running)
    && [machines.node3.cluster.resources].exists(byId, byId.all(id, byId[id].agent.startsWith('stonith')
    || size(byId[id].running) == 0) && byId.exists(id, same(byId[id].meta['target-role'], 'Stopped')))
  ko: >-
    복구 사이트로 등록하면 주 사이트가 멈췄을 때 저절로 넘겨받을 것 같습니다.
    그러나 `pcs dr`은 역할을 기록하고 상태를 보여 줄 뿐이어서, 비활성화된 리소스는 그대로 멈춰 있습니다.
    복구 사이트에서 직접 활성화하십시오.
  en: >-
    A registered recovery site seems to take over by itself when the primary site stops.
    But `pcs dr` only records the roles and shows their status, so a disabled resource stays stopped.
    Enable it at the recovery site yourself.
  explains: [takeover]
  attempts:
    - from: wrong/waits-for-switch.sh
