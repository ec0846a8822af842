skill: services
minutes: 6
bases: [web, pair]
title:
  ko: 웹 서비스에 포트 추가하기
  en: Serve on another port
hint:
  ko: 클러스터는 Apache의 설정과 방화벽 규칙을 다른 노드에 복사하지 않습니다.
  en: The cluster copies neither Apache's configuration nor firewall rules to other nodes.
explanation:
  ko: 서비스를 넘겨받을 모든 노드에 Listen 설정과 영구 방화벽 규칙이 필요합니다. 출발지를 제한하려면 포트를 여는 대신 리치 규칙이나 별도의 존을 씁니다.
  en: >-
    Every node that may take over needs the Listen line and a permanent firewall rule. To admit one source only, use a rich rule
    or a zone instead of opening the port.
values:
  port: [81, 8008, 9000]
# A second web server may serve the new port.
mayAdd: [resource apache, resource nginx]

request:
  ko: 어느 노드에서 실행되든 {{service}}이 80번 외에 {{port}}번 포트에서도 같은 페이지를 제공하게 하십시오. 웹 서버를 재시작해도 됩니다.
  en: The {{service}} must serve its pages on port {{port}} as well as 80, whichever node runs it. You may restart the web server.
checks:
  - each: nodes
    after: &move |
      a# pcs node standby --all; pcs node unstandby {{node}}
      wait# 30
    probe: {machine: '{{client}}', run: 'curl -fsm 5 {{address}}:{{port}}/records.txt', shows: '{{record}}'}
    inEffect: true
    otherwise:
      ko: "{{node}} 노드만 남았을 때 {{client}} 머신이 {{port}}번 포트에서 페이지를 받지 못했습니다."
      en: With only {{node}} left, {{client}} got no page on port {{port}}.
  - each: nodes
    after: *move
    probe: {machine: host, run: 'curl -fsm 5 {{address}}/records.txt'}
    otherwise:
      ko: "{{node}} 노드가 {{public}}.1에 80번 포트로 더는 응답하지 않았습니다."
      en: "{{node}} no longer served {{public}}.1 on port 80."
  - beforeRestart: true
    probe: {machine: '{{client}}', run: 'curl -fsm 5 {{address}}:{{port}}/records.txt'}
    otherwise:
      ko: "작업을 끝냈을 때 실행 중인 웹 서버는 {{port}}번 포트에서 응답하지 않았습니다."
      en: "When you finished, the running web server didn't answer on port {{port}}."

prepare: |
  nodes# echo Listen {{port}} > /etc/httpd/conf.d/port.conf
  a# pcs resource restart {{server}}

requirements:
  - id: for-all
    request:
      ko: "{{public}}.0/24의 모든 머신이 새 포트를 쓸 수 있어야 합니다."
      en: Every machine in {{public}}.0/24 must be able to use the new port.
    checks:
      - each: nodes
        after: *move
        holds: "[admissions('{{client}}', '{{address}}', {{port}})].all(served, served.all(source, served[source]))"
        otherwise:
          ko: "{{node}} 노드가 그 네트워크의 일부 주소에는 응답하지 않았습니다."
          en: "{{node}} refused some addresses of that network."
    solutions:
      - nodes# firewall-cmd --permanent --add-port={{port}}/tcp; firewall-cmd --reload
      - >-
        nodes# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={{public}}.0/24 port port={{port}}
        protocol=tcp accept'; firewall-cmd --reload
    mistake: nodes# systemctl disable --now firewalld

  - id: for-one
    request:
      ko: 새 포트에서는 {{client}}({{public}}.5) 머신만 페이지를 받을 수 있어야 합니다.
      en: Only {{client}} ({{public}}.5) may get pages from the new port.
    checks:
      - each: nodes
        after: *move
        holds: "[admissions('{{client}}', '{{address}}', {{port}})].all(served, served.all(source, served[source] == (source == '{{public}}.5')))"
        inEffect: true
        otherwise:
          ko: "{{node}} 노드가 그 네트워크의 다른 주소에도 새 포트로 응답했습니다."
          en: "{{node}} served other addresses of that network on the new port too."
      - each: nodes
        after: *move
        holds: >-
          ['eth0', 'eth1'].all(nic, [admissions('{{client}}', machines.{{node}}.addresses[nic][0], {{port}})].all(served,
          served.all(source, !served[source])))
        otherwise:
          ko: "{{node}} 노드가 다른 네트워크에도 새 포트로 응답했습니다."
          en: "{{node}} served another network on the new port too."
    solutions:
      - >-
        nodes# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={{public}}.5 port port={{port}} protocol=tcp
        accept'; firewall-cmd --reload
      - nodes# for rule in source={{public}}.5 service=http port={{port}}/tcp; do firewall-cmd --permanent --zone=work --add-$rule; done; firewall-cmd --reload
    mistake: a# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={{public}}.5 port port={{port}} protocol=tcp accept'
