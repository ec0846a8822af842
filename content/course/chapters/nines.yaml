after: web
text:
  - ko: 가용성은 9의 개수로 말합니다. 1년에 허용되는 중단은 99 %에서 3.65일, 99.9 %에서 8.8시간, 99.99 %에서 53분, 99.999 %에서 5분 남짓입니다. 클러스터는 고장을 막지 못하고
      **중단을 짧게** 할 뿐이므로 100 %는 없습니다.
    en: Availability is counted in nines. In a year, 99 % allows 3.65 days of outage, 99.9 % 8.8 hours, 99.99 % 53 minutes,
      and 99.999 % a little over five. A cluster prevents no failure; it **shortens the outage**, so there is no 100 %.
  - type: |
      node1# awk 'BEGIN { for (n = 2; n <= 6; n++) print n " nines:", 365 * 86400 / 10 ^ n, "s" }'
  - ko: 중단 시간은 발견, 정리, 재시작에 걸린 시간의 합입니다. 한 장소 안의 HA에서는 초 단위이고, 장소 전체를 잃은 뒤의 재해 복구(DR)에서는 흔히 시간 단위입니다. 설정이 복잡해질수록 사람의 실수가 9를
      깎아 먹습니다.
    en: An outage is the time to notice, to clear up and to start again. For HA within one site that is seconds; for
      disaster recovery (DR) after a whole site is lost, often hours. And each complication invites the mistake that
      costs a nine.
  - type: |
      node1# pcs resource config web
explainers:
  - id: nines
    title: {ko: 9 하나의 값, en: The price of a nine}
    after: trio
    story:
      ko: 모니터가 다녀간 지 약 5초 뒤에 서비스가 죽습니다.
      en: A service dies about five seconds after its monitor has looked.
    knob: {ko: 모니터 간격, en: Monitor interval}
    prepare: |
      node1# pcs resource create web ocf:pacemaker:Dummy op monitor interval={{knob}}
    play: |
      node1# pcs resource debug-stop web
      wait# 310
    question:
      ko: 몇 초 뒤에 다시 실행됩니까?
      en: After how many seconds does it run again?
    gauge: {kind: seconds, event: resource.started, yearly: 12}
    settings:
      - value: 300s
        gives: "295"
        because:
          ko: 복구는 순간이지만 5분 가까이 아무도 모릅니다. 매달 한 번이면 9는 세 개입니다.
          en: The repair takes a moment, but for nearly five minutes nobody knows. Once a month, that leaves three nines.
      - value: 10s
        gives: "5"
        because:
          ko: 같은 고장인데 일찍 발견한 것만으로 9가 다섯 개가 됩니다.
          en: "The same failure, only noticed sooner: five nines."
      - value: 60s
        gives: "55"
        because:
          ko: 다음 모니터까지 남은 시간이 곧 중단 시간입니다.
          en: The outage is whatever is left until the next monitor.
