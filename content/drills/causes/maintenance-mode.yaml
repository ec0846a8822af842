topic: constraints
area: management
bases: [web, pair]
title:
  ko: 유지보수 모드가 켜져 있습니다
  en: Maintenance mode was left on
explanation:
  ko: 작업이 끝난 뒤에도 maintenance-mode=true가 남았습니다. 클러스터가 리소스를 감시하지 않으므로, 가상 IP가 없어졌는데도 복구하지 않고 Started로 표시합니다.
  en: >-
    maintenance-mode stayed true after some work. The cluster doesn't monitor its resources, so when the virtual IP vanished, it
    recovered nothing and still showed it as Started.
breaks: [recovery]
change: a# pcs property set maintenance-mode=true
incident:
  symptom: down
  needs: [stop]
  do: a# ip address del {{address}}/24 dev eth2
  log: name="maintenance-mode" value="true"
clues:
  - look: b# pcs status
    shows: Resource management is DISABLED
  - look: b# pcs property config
    shows: "maintenance-mode(: |=)true"
cure:
  - while: property('maintenance-mode') == 'true'
    type: b# pcs property set maintenance-mode=false
wrong:
  address-by-hand: a# ip address add {{address}}/24 dev eth2
