- when: follows('A', 'B') && !follows('B', 'A')
  ko: >-
    `A with B`와 `B with A`는 같은 뜻처럼 보입니다.
    그러나 앞의 리소스가 뒤의 리소스를 따르므로, 지금은 A가 B 없이 실행되지 못하고 B는 A 없이도 실행됩니다.
    제약 조건의 방향을 바꾸십시오.
  en: >-
    `A with B` and `B with A` seem to say the same.
    But the first resource follows the second, so now A can't run without B, while B can without A.
    Turn the constraint round.
  explains: [together]
  attempts:
    - from: wrong/direction.sh

- common: finite-colocation
  when: >-
    cib('node4', "//rsc_colocation[@rsc='B'][@with-rsc='A'][@score > 0][@score < 1000000]") && !follows('B', 'A')
  explains: [together]
  attempts:
    - replace:
        B with A: B with A 5000

- when: "['A', 'B'].exists(id, resources(id).exists(r, 'priority' in r.parameters && !('priority' in r.meta)))"
  ko: >-
    `--force`를 붙이면 pcs는 `priority`도 다른 옵션처럼 받아들입니다.
    그러나 그것은 에이전트의 파라미터가 되어 Pacemaker가 배치할 때 보지 않습니다.
    메타 속성으로 설정하십시오.
  en: >-
    With `--force`, pcs accepts `priority` like any other option.
    But it is then a parameter of the agent, which Pacemaker ignores when it places resources.
    Set it as a meta attribute.
  explains: [priorities]
  attempts:
    - replace:
        meta priority=50: priority=50 --force

- common: order-without-colocation
  when: >-
    cib('node4', "//rsc_order[@first='A'][@then='B']") && !cib('node4', '//rsc_colocation')
  explains: [together]
  attempts:
    - replace:
        colocation add B with A: order A then B
