topic: constraints
area: placement
bases: [web, pair]
title:
  ko: 서비스가 의존하는 리소스가 비활성화되었습니다
  en: A resource that the service needs is disabled
explanation:
  ko: 쓰이지 않는다고 생각한 licence 리소스를 비활성화했습니다. 순서 제약 조건에 따라 {{group}} 그룹은 이 리소스 다음에만 시작할 수 있으므로 함께 중지되었습니다.
  en: >-
    The resource licence was disabled because it seemed unused. An order constraint lets {{group}} start only after it, so the
    group stopped too.
setup: a# pcs resource create licence ocf:pacemaker:Dummy --wait; pcs constraint order licence then {{group}}
resources: [licence]
incident:
  symptom: down
  needs: [stop]
  do: a# pcs resource disable licence
  log: "Actions: Stop"
clues:
  - look: b# pcs status
    shows: licence.*Stopped \(disabled\)
  - look: b# pcs constraint
    shows: start (resource ')?licence'? then start (resource ')?{{group}}
    sound: true
cure:
  - while: cib('{{b}}', "//primitive[@id='licence']//nvpair[@name='target-role' and @value='Stopped']")
    type: b# pcs resource enable licence
