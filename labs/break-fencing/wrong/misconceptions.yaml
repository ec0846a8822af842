- common: fencing-off
  explains: [repaired, search]
  attempts:
    - from: wrong/no-fencing.sh

- when: >-
    score(option('stonith-max-attempts')) > 2 && resources('stonith').exists(d, has(d.parameters.pcmk_reboot_timeout)
    && seconds(d.parameters.pcmk_reboot_timeout) <= 5)
  ko: >-
    클러스터가 너무 일찍 포기했으니 시도 횟수를 늘리면 된다고 생각하기 쉽습니다.
    그러나 장치의 타임아웃이 짧아 시도가 여전히 도중에 끊깁니다.
    펜싱에 필요한 시간을 주십시오.
  en: >-
    The cluster gave up too early, so more attempts seem to be the cure.
    But each attempt is still cut off by the device's short timeout.
    Give fencing the time that it needs.
  explains: [repaired, search, weaknesses]
  attempts:
    - from: wrong/short-timeout.sh
