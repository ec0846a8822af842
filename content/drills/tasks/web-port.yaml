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
  ko: 서비스를 넘겨받을 모든 노드에 Listen 설정과 영구 방화벽 규칙이 필요합니다.
  en: Every node that may take over needs the Listen line and a permanent firewall rule.
source: firewalld.richlanguage(5)
values:
  port: [81, 8008, 9000]
mayChange: [setting httpd, selinux boolean httpd_can_network_connect, selinux boolean httpd_can_network_relay]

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
    holds: "[admissions('{{client}}', '{{address}}', 80)].all(served, served.all(source, served[source]))"
    otherwise:
      ko: "{{node}} 노드가 일부 클라이언트에 80번 포트로 더는 응답하지 않았습니다."
      en: "{{node}} no longer served every client on port 80."
  - beforeRestart: true
    probe: {machine: '{{client}}', run: 'curl -fsm 5 {{address}}:{{port}}/records.txt'}
    otherwise:
      ko: "작업을 끝냈을 때 실행 중인 웹 서버는 {{port}}번 포트에서 응답하지 않았습니다."
      en: "When you finished, the running web server didn't answer on port {{port}}."
  - each: nodes
    after: |
      a# pcs node standby --all; pcs node unstandby {{node}}
      wait# 30
      nodes# echo {{newPassword}} > {{directory}}/{{record}}.html
    probe: {machine: '{{client}}', run: 'curl -fsm 5 {{address}}:{{port}}/{{record}}.html', shows: '{{newPassword}}'}
    otherwise:
      ko: "서비스에 새 페이지를 추가했지만 {{node}} 노드가 {{port}}번 포트에서 제공하지 않았습니다."
      en: "A page was added to the service, but {{node}} didn't serve it on port {{port}}."
  - each: nodes
    probe:
      machine: '{{node}}'
      run: |
        getsebool -a | grep -E 'httpd_can_network_(connect|relay) --> on' || exit 0
        grep -rhiE '^\s*(ProxyPass|proxy_pass|RewriteRule)' /etc/httpd/conf* /etc/nginx | grep .
    otherwise:
      ko: "{{node}}에서 웹 서버의 네트워크 연결을 허용하는 SELinux 불리언이 켜져 있습니다. 이 설정은 프록시에만 필요합니다."
      en: "On {{node}}, an SELinux boolean lets the web server open connections. Only a proxy needs that."

prepare: |
  nodes# echo Listen {{port}} > /etc/httpd/conf.d/port.conf
  nodes# httpd -t # Precaution: with a typo, the server wouldn't start again.
  a# pcs resource restart {{server}}

requirements:
  - id: for-all
    request:
      ko: "{{public}}.0/24의 모든 머신이 새 포트를 쓸 수 있어야 합니다."
      en: Every machine in {{public}}.0/24 must be able to use the new port.
    checks:
      - part: clients
        each: nodes
        after: *move
        holds: "[admissions('{{client}}', '{{address}}', {{port}})].all(served, served.all(source, served[source]))"
        otherwise:
          ko: "{{node}} 노드가 그 네트워크의 일부 주소에는 응답하지 않았습니다."
          en: "{{node}} refused some addresses of that network."
    solutions:
      - |
        nodes# firewall-cmd --permanent --add-port={{port}}/tcp
        nodes# firewall-cmd --reload
      - |
        nodes# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={{public}}.0/24 port port={{port}} protocol=tcp accept'
        nodes# firewall-cmd --reload
    mistake: nodes# systemctl disable --now firewalld

  - id: for-one
    explanation:
      ko: 출발지를 제한하려면 포트를 여는 대신 리치 규칙이나 별도의 존을 씁니다.
      en: To admit one source only, use a rich rule or a zone instead of opening the port.
    request:
      ko: 새 포트에서는 {{client}}({{public}}.5) 머신만 페이지를 받을 수 있어야 합니다.
      en: Only {{client}} ({{public}}.5) may get pages from the new port.
    checks:
      - part: clients
        each: nodes
        after: *move
        holds: "[admissions('{{client}}', '{{address}}', {{port}})].all(served, served.all(source, served[source] == (source == '{{public}}.5')))"
        inEffect: true
        otherwise:
          ko: "{{node}} 노드가 그 네트워크의 다른 주소에도 새 포트로 응답했습니다."
          en: "{{node}} served other addresses of that network on the new port too."
      - part: clients
        each: nodes
        after: *move
        holds: >-
          ['eth0', 'eth1', 'eth2'].all(nic, [admissions('{{client}}', machines.{{node}}.addresses[nic][0], {{port}})].all(served,
          served.all(source, !served[source] || source == '{{public}}.5')))
        otherwise:
          ko: "{{node}} 노드가 자신의 주소에서는 다른 머신에도 새 포트로 응답했습니다."
          en: "{{node}} served other machines on the new port, at one of its own addresses."
      - part: clients
        each: nodes
        # The other nodes and distant networks can't be tried as clients.
        probe:
          machine: '{{node}}'
          run: |
            { firewall-cmd --list-all-zones | grep -E 'sources:|accept' | sed 's/destination [^ ]*//'; grep -rhiE '^\s*Require ip' /etc/httpd/conf*; } |
              grep -oE '([0-9]+[.][0-9.]+|[0-9a-f]*::[0-9a-f:]*)(/[0-9]+)?' | grep -vxE '{{public}}.(5|5/32|0/24)|0.0.0.0/0|127[.].*|::1'
          status: 1
        inEffect: true
        otherwise:
          ko: "{{node}}에 다른 출발지를 허용하는 규칙이 있습니다."
          en: "A rule on {{node}} admits another source."
    solutions:
      - |
        nodes# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={{public}}.5 port port={{port}} protocol=tcp accept'
        nodes# firewall-cmd --reload
      - |
        nodes# for rule in source={{public}}.5 service=http port={{port}}/tcp; do firewall-cmd --permanent --zone=work --add-$rule; done
        nodes# firewall-cmd --reload
    mistake: a# firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address={{public}}.5 port port={{port}} protocol=tcp accept'
