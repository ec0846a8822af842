skill: operation
minutes: 7
bases: [web, pair]
title:
  ko: 계정에 필요한 권한만 주기
  en: Give an account limited rights
hint:
  ko: 계정은 노드마다 알맞은 그룹에 속해야 하고, ACL은 켜야 적용됩니다.
  en: The account needs the right group on every node, and ACLs do nothing until they are switched on.
explanation:
  ko: >-
    haclient 그룹의 멤버는 ACL을 켜기 전까지 모든 것을 바꿀 수 있습니다. 켠 뒤에는 역할이 허용한 것만 할 수 있습니다. 역할은 CIB에 있지만
    그룹은 노드마다 따로 설정합니다.
  en: >-
    Members of haclient may change everything until ACLs are enabled, and then only what their roles allow. Roles are in the CIB,
    but each node has its own groups.
values:
  account: [helpdesk, oncall, noc]
  app: [newsletter, exporter, crawler]
setup: |
  nodes# useradd {{account}}
  a# pcs resource create {{app}} ocf:pacemaker:Dummy meta target-role=Started
mayChange: [property enable-acl]

request:
  ko: "`{{account}}` 계정이 모든 노드에서 sudo 없이 클러스터의 상태와 설정을 볼 수 있게 하십시오."
  en: Let the account `{{account}}` see the cluster's status and configuration on every node, without sudo.
checks:
  - each: nodes
    probe: {machine: '{{node}}', user: '{{account}}', run: pcs resource status, shows: '{{server}}.*Started'}
    otherwise:
      ko: "{{account}} 계정이 {{node}}에서 상태를 볼 수 없습니다."
      en: "{{account}} can't see the status on {{node}}."
  - each: nodes
    probe: {machine: '{{node}}', run: 'test $(cibadmin -Q | wc -w) = $(su - {{account}} -c "cibadmin -Q" | wc -w)'}
    otherwise:
      ko: "{{account}} 계정이 설정의 일부를 볼 수 없습니다."
      en: "{{account}} can't see all of the configuration."
  - probe:
      machine: '{{a}}'
      user: '{{account}}'
      run: "! (pcs property set maintenance-mode=true || pcs resource disable {{server}} || pcs node standby {{b}} || pcs resource ban {{group}} {{b}})"
    otherwise: &excess
      ko: "{{account}} 계정이 허용되지 않은 것을 바꿀 수 있습니다."
      en: "{{account}} can change more than is allowed."
  - each: nodes
    after: |
      a# pcs resource create {{app}}-{{record}} ocf:pacemaker:Dummy --disabled; pcs alert create path=/bin/true
      a# pcs constraint location {{app}} prefers {{a}}=1; pcs constraint order {{app}} then {{app}}-{{record}}
      a# pcs constraint colocation add {{app}}-{{record}} with {{app}}
    holds: writable('{{node}}', '{{account}}').all(path, path.contains('/{{own}}/'))
    otherwise: *excess
  - each: nodes
    holds: >-
      !(groups('{{node}}', '{{account}}') + ['{{account}}']).exists(name,
      (file('{{node}}', '/etc/sudoers') + files('{{node}}', '/etc/sudoers.d')).matches('(?m)^(ALL |[^#\\n]*' + name + ')'))
    otherwise:
      ko: "{{account}} 계정이 {{node}}에서 sudo를 쓸 수 있습니다."
      en: "{{account}} may use sudo on {{node}}."
  - holds: >-
      !cib('{{a}}', "//acl_role[@id=//role/@id]/acl_permission[@kind='write'][not(contains(@xpath, '{{own}}') or contains(@reference, '{{own}}'))]")
    otherwise: *excess
  - holds: >-
      !cib('{{a}}', "//acl_target[role][not(@id='{{account}}' or @name='{{account}}')]")
    otherwise:
      ko: "다른 계정에도 역할이 할당되어 있습니다."
      en: "Another account was given a role too."
  - each: nodes
    probe:
      machine: '{{node}}'
      user: '{{account}}'
      run: for to in {{nodes}}; do ssh -o BatchMode=yes -o StrictHostKeyChecking=no root@$to true && exit 1; done; true
    otherwise:
      ko: "{{node}}의 {{account}} 계정이 root로 로그인할 수 있습니다."
      en: "From {{node}}, {{account}} can log in as root."

prepare: |
  nodes# usermod -aG haclient {{account}}
  a# pcs acl role create viewer read xpath /cib

requirements:
  - id: read-only
    values: {own: [none]}
    request:
      ko: 아무것도 바꿀 수 없어야 합니다.
      en: It must not be able to change anything.
    checks:
      - probe: {machine: '{{a}}', user: '{{account}}', run: '! pcs resource disable {{app}}'}
        otherwise:
          ko: "{{account}} 계정이 {{app}} 리소스를 중지할 수 있습니다."
          en: "{{account}} can stop {{app}}."
    solutions:
      - a# pcs acl user create {{account}} viewer; pcs acl enable
      - a# pcs acl user create {{account}}; pcs acl role assign viewer to {{account}}; pcs property set enable-acl=true
    mistake: a# pcs acl user create {{account}} viewer

  - id: one-resource
    values: {own: ['{{app}}']}
    request:
      ko: "`{{app}}` 리소스를 중지하고 시작할 수도 있어야 하지만, 그 리소스 이외의 것은 바꿀 수 없어야 합니다."
      en: It must also be able to stop and start `{{app}}`, but change nothing outside that resource.
    checks:
      - each: nodes
        probe:
          machine: '{{node}}'
          user: '{{account}}'
          run: for role in Stopped Started; do crm_resource -r {{app}} --meta -p target-role -v $role || exit 1; done
        otherwise:
          ko: "{{account}} 계정이 {{app}} 리소스를 중지하고 시작할 수 없습니다."
          en: "{{account}} can't stop and start {{app}}."
    solutions:
      - a# pcs acl role create operator write id {{app}}; pcs acl user create {{account}} viewer operator; pcs acl enable
      - a# pcs acl permission add viewer write xpath "//primitive[@id='{{app}}']"; pcs acl user create {{account}} viewer; pcs acl enable
    mistake: a# pcs acl permission add viewer write xpath //resources; pcs acl user create {{account}} viewer; pcs acl enable
