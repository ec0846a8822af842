skill: membership
minutes: 5
bases: [web, pair]
title:
  ko: 노드 장애의 감지 시간 조정하기
  en: Tune how soon a node is given up
hint:
  ko: Corosync는 토큰을 기다린 다음, 새 멤버십에 합의할 때까지 한 번 더 기다립니다.
  en: Corosync waits for the token, and then waits again to agree on a new membership.
explanation:
  ko: >-
    토큰 타임아웃(밀리초)보다 짧은 멈춤은 문제가 되지 않습니다. 새 멤버십은 consensus(기본값은 토큰의 1.2배)가 더 지나야 만들어지므로,
    감지에는 토큰의 약 2.2배가 걸립니다.
  en: >-
    A pause shorter than the token timeout, which is in milliseconds, goes unnoticed. A new membership forms only after
    consensus, by default 1.2 times as long again, so detection takes about 2.2 times the token.
source: corosync.conf(5), token; pcs(8), cluster config update
touches: [timing]
mayChange: [totem.token*, totem.consensus, totem.join, knet_ping_*, knet_pong_count]
checks:
  - reviewed: [corosync-differs]
    otherwise:
      ko: "corosync.conf가 노드마다 다릅니다. 직접 고친 파일은 pcs cluster sync로 복사합니다."
      en: "corosync.conf differs between the nodes. After an edit, pcs cluster sync copies it."
  - after: |
      fault# {kind: power, machine: "{{b}}", action: freeze}
      wait# {{pause}}
    holds: "'{{b}}' in machines.{{a}}.cluster.members && !machines.{{b}}.running"
    inEffect: true
    otherwise:
      ko: "{{pause}}초 동안 멈춘 {{b}} 노드가 멤버십에서 제외되었습니다."
      en: "{{b}} was dropped from the membership during a pause of {{pause}} s."
  - after: |
      fault# {kind: fence, machine: "{{b}}", state: hangs}
      fault# {kind: power, machine: "{{b}}", action: off}
      wait# {{limit}}
    # If it runs again, it was given up and fenced in time.
    holds: "!('{{b}}' in machines.{{a}}.cluster.members) || machines.{{b}}.running"
    inEffect: true
    otherwise:
      ko: "{{b}} 노드가 꺼지고 {{limit}}초가 지나도 멤버로 남아 있었습니다."
      en: "{{limit}} s after {{b}} lost power, it was still a member."
solutions:
  - a# pcs cluster config update totem token={{token}}
  - |
    nodes# sed -i '/token:/d; /^totem/a token: {{token}}' /etc/corosync/corosync.conf
    a# corosync-cfgtool -R

requirements:
  - id: more-patient
    values: {pause: [12, 14], limit: [45, 50], token: [16000]}
    request:
      ko: >-
        스냅샷을 만들 때 노드가 최대 {{pause}}초 동안 멈추고, 그때마다 펜싱됩니다. 그 정도 멈춘 노드는 멤버로 남고, 죽은 노드는 {{limit}}초
        안에 멤버십에서 제외되게 하십시오.
      en: >-
        Snapshots pause a node for up to {{pause}} seconds, and each time it is fenced. A node must remain a member through such a
        pause, yet a dead one must be out of the membership within {{limit}} seconds.
    mistake: a# pcs cluster config update totem token=40000

  - id: quicker
    values: {pause: [2, 3], limit: [12, 15], token: [3500]}
    setup: a# pcs cluster config update totem token=20000
    request:
      ko: >-
        지난 장애 때 클러스터가 40초 넘게 반응하지 않았습니다. 죽은 노드는 {{limit}}초 안에 멤버십에서 제외되고, {{pause}}초 동안 멈춘
        노드는 멤버로 남게 하십시오.
      en: >-
        In the last outage the cluster did nothing for over 40 seconds. A dead node must be out of the membership within {{limit}}
        seconds, yet one that pauses for {{pause}} seconds must remain a member.
    mistake: a# pcs cluster config update totem token={{limit}}000
