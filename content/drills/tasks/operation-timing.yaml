skill: resources
minutes: 3
bases: [web, pair]
title:
  ko: 운영 중에 동작 시간 조정하기
  en: Tune an operation in service
hint:
  ko: 리소스의 설정에서 동작(operation)마다 interval과 timeout을 확인하십시오.
  en: Look at the interval and the timeout of each operation in the resource's configuration.
explanation:
  ko: 동작에 직접 지정한 값이 기본값보다 우선하며, 이 값을 바꿔도 리소스는 재시작되지 않습니다.
  en: A value on the operation overrides the defaults. Changing it needs no restart.
source: Pacemaker Explained, Operation Properties
requirements:
  - id: notice-sooner
    explanation:
      ko: interval은 얼마나 자주 검사할지, timeout은 얼마나 기다릴지 정합니다.
      en: The interval says how often the cluster looks, and the timeout how long it waits.
    values: {limit: [5, 8, 12]}
    mayChange: ['{{server}} op monitor']
    request:
      ko: >-
        어제 웹 서버(`{{server}}`)가 죽었을 때 클러스터가 너무 늦게 알아챘습니다. 적어도 {{limit}}초마다 검사하게 하십시오. 검사 한 번에는
        20초 이상을 허용해야 합니다.
      en: >-
        When the web server (`{{server}}`) died yesterday, the cluster was slow to notice. Have it checked at least every {{limit}}
        seconds, and allow each check 20 seconds or more.
    live: &often >-
      operations('{{server}}').exists(o, o.name == 'monitor' && o.role == 'Started' && seconds(o.interval) > 0 &&
      seconds(o.interval) <= {{limit}} && seconds(o.timeout) >= 20)
    checks:
      - holds: *often
        otherwise:
          ko: 간격이 {{limit}}초 이하이고 타임아웃이 20초 이상인 모니터가 없습니다.
          en: No monitor runs at least every {{limit}} s with a timeout of 20 s or more.
      - holds: operations('{{server}}').all(o, o.name != 'monitor' || seconds(o.timeout) >= 20)
        otherwise:
          ko: "{{server}} 리소스에 타임아웃이 20초보다 짧은 모니터가 있습니다."
          en: A monitor of {{server}} has a timeout of less than 20 s.
      - holds: operations('{{server}}').all(o, o.name != 'monitor' || (o['on-fail'] == 'restart' && !('start-delay' in o)))
        otherwise:
          ko: "{{server}} 리소스의 모니터에 start-delay가 있거나 on-fail 값이 restart가 아닙니다."
          en: "A monitor of {{server}} has a start-delay, or an on-fail other than restart."
    solutions:
      - a# pcs resource update {{server}} op monitor interval={{limit}}s timeout=30s
      - |
        a# pcs resource op remove {{server}} monitor
        a# pcs resource op add {{server}} monitor interval=4 timeout=1min
    mistake: a# pcs resource update {{server}} op monitor interval={{limit}}s; pcs resource restart {{server}}

  - id: slow-stop
    explanation:
      ko: >-
        timeout은 클러스터가 얼마나 기다릴지 정합니다. systemd 유닛에는 자체 타임아웃(TimeoutStopSec)도 있으며, 기본값은
        90초입니다.
      en: >-
        The timeout says how long the cluster waits. A systemd unit also has a limit of its own, TimeoutStopSec, which is 90 seconds
        by default.
    values: {limit: [3, 4, 5]}
    mayChange: ['{{server}} op stop timeout']
    request:
      ko: >-
        다음 릴리스부터 웹 서버(`{{server}}`)는 종료하는 데 오래 걸립니다. 그 때문에 노드가 펜싱되지 않도록, 클러스터가 {{limit}}분 이상
        10분 이하로 기다리게 하십시오.
      en: >-
        From the next release on, the web server (`{{server}}`) will be slow to shut down. So that this gets no node fenced, make the
        cluster wait for it at least {{limit}} minutes, and at most 10.
    live: &patient operations('{{server}}').exists(o, o.name == 'stop' && seconds(o.timeout) >= {{limit}} * 60 && seconds(o.timeout) <= 600)
    checks:
      - holds: *patient
        otherwise:
          ko: "{{server}} 리소스의 중지 타임아웃이 {{limit}}분에서 10분 사이가 아닙니다."
          en: The stop timeout of {{server}} isn't between {{limit}} and 10 minutes.
    onBase:
      pair:
        request:
          ko: 어느 노드에서도 systemd가 {{limit}}분이 되기 전에 웹 서버를 강제 종료하면 안 됩니다.
          en: On no node may systemd kill it before those {{limit}} minutes are over.
        checks:
          - each: nodes
            part: systemd
            probe:
              machine: '{{node}}'
              run: systemctl show httpd -p TimeoutStopUSec --value
              shows: '^(([{{limit}}-9]|[1-9][0-9])min|[0-9]+[hd]|infinity)'
            inEffect: true
            otherwise:
              ko: "{{node}}의 systemd는 {{limit}}분이 되기 전에 웹 서버를 강제 종료합니다."
              en: "On {{node}}, systemd would kill the web server in less than {{limit}} minutes."
        prepare: |
          nodes# mkdir -p /etc/systemd/system/httpd.service.d
          nodes# printf '[Service]\nTimeoutStopSec={{limit}}min\n' > /etc/systemd/system/httpd.service.d/stop.conf
          nodes# systemctl daemon-reload # Precaution: systemd may have loaded the unit already.
    solutions:
      - a# pcs resource update {{server}} op stop timeout=6min
      - |
        a# pcs resource op remove {{server}} stop
        a# pcs resource op add {{server}} stop interval=0 timeout=400
    mistake: a# pcs resource op defaults update timeout={{limit}}min
