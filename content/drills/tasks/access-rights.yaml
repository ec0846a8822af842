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
    haclient 그룹의 멤버는 ACL을 켜기 전까지 CIB 전체를 바꿀 수 있습니다. 켠 뒤에는 역할이 허용한 것만 읽고 쓸 수 있으며, 암호는 deny
    권한으로 숨깁니다. 그룹은 노드마다 설정합니다. ACL은 CIB만 보호합니다. 이 그룹의 멤버는 여전히 stonith_admin으로 노드를 펜싱할 수
    있습니다. 새로 설정한 암호가 기록되는 Pacemaker 로그도 따로 막지 않으면 읽을 수 있습니다.
  en: >-
    Members of haclient may change the whole CIB until ACLs are enabled. Then they read and write only what their roles allow,
    and a deny permission hides a password. Each node has its own groups. ACLs protect only the CIB: a member can still fence a
    node with stonith_admin. Unless you close Pacemaker's log to the group, it also shows them each password that is set.
source: Pacemaker Explained, ACL Examples and ACL Limitations
values:
  account: [helpdesk, oncall, noc]
  app: [newsletter, exporter, crawler]
# The log has been rotated since the password was set.
setup: |
  nodes# useradd {{account}}
  a# pcs resource create {{app}} ocf:pacemaker:Dummy meta target-role=Started
  nodes# truncate -s 0 /var/log/pacemaker/pacemaker.log
mayChange: [property enable-acl]

request:
  ko: "`{{account}}` 계정이 모든 노드에서 sudo 없이 클러스터의 상태와 설정을 볼 수 있게 하십시오. 단, 설정에 있는 하이퍼바이저의 암호는 보이면 안 됩니다."
  en: Let the account `{{account}}` see the cluster's status and configuration on every node, without sudo. The hypervisor's password in that configuration must stay hidden from it.
checks:
  - each: nodes
    probe: {machine: '{{node}}', user: '{{account}}', run: pcs resource status, shows: '{{server}}.*Started'}
    otherwise:
      ko: "{{account}} 계정이 {{node}}에서 상태를 볼 수 없습니다."
      en: "{{account}} can't see the status on {{node}}."
  - each: nodes
    # The fence devices' parameters and the ACLs may be hidden as a whole.
    probe:
      machine: '{{node}}'
      run: |
        entries() { sed -e '/<acls/,/<.acls/d' -e '/class="stonith"/,/<.primitive/d' | grep -c ' id='; }
        test $(cibadmin -Q | entries) = $(su - {{account}} -c 'cibadmin -Q' | entries)
    otherwise:
      ko: "{{account}} 계정이 설정의 일부를 볼 수 없습니다."
      en: "{{account}} can't see all of the configuration."
  - probe:
      machine: '{{a}}'
      user: '{{account}}'
      run: "! (pcs property set maintenance-mode=true || pcs resource disable {{server}} || pcs node standby {{b}} || pcs resource ban {{group}} {{b}})"
    otherwise: &excess
      ko: "{{account}} 계정에 읽기만 해야 하는 설정의 쓰기 권한이 있습니다."
      en: "{{account}} has write access to parts of the configuration that it may only read."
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
  - each: nodes
    part: password
    probe: {machine: '{{node}}', user: '{{account}}', run: "cibadmin -Q | grep -F {{password}}", status: 1}
    otherwise:
      ko: "{{account}} 계정이 설정에서 하이퍼바이저의 암호를 읽을 수 있습니다."
      en: "{{account}} can read the hypervisor's password in the configuration."

prepare: |
  a# pcs acl role create viewer read xpath /cib
  a# pcs acl permission add viewer deny xpath "//nvpair[@name='password']"
  a# pcs acl enable
  nodes# chmod g-rwx /var/log/pacemaker # Precaution: the log shows each password that is set.
  nodes# usermod -aG haclient {{account}}

requirements:
  - id: read-only
    values: {own: [none]}
    request:
      ko: 설정은 아무것도 바꿀 수 없어야 합니다.
      en: It must not be able to change anything in the configuration.
    checks:
      - probe: {machine: '{{a}}', user: '{{account}}', run: '! pcs resource disable {{app}}'}
        otherwise:
          ko: "{{account}} 계정이 {{app}} 리소스를 중지할 수 있습니다."
          en: "{{account}} can stop {{app}}."
    solutions:
      - a# pcs acl user create {{account}} viewer
      - |
        a# pcs acl user create {{account}}
        a# pcs acl role assign viewer to {{account}}
    mistake: a# pcs acl user create {{account}} viewer; pcs acl disable

  - id: one-resource
    values: {own: ['{{app}}']}
    request:
      ko: "`{{app}}` 리소스를 중지하고 시작할 수도 있어야 하지만, 그 밖의 설정은 이 리소스의 것이라도 바꿀 수 없어야 합니다."
      en: It must also be able to stop and start `{{app}}`, but change no other setting, not even of that resource.
    checks:
      - part: stop-and-start
        each: nodes
        probe:
          machine: '{{node}}'
          user: '{{account}}'
          run: for role in Stopped Started; do crm_resource -r {{app}} --meta -p target-role -v $role || exit 1; done
        otherwise:
          ko: "{{account}} 계정이 {{app}} 리소스를 중지하고 시작할 수 없습니다."
          en: "{{account}} can't stop and start {{app}}."
      - each: nodes
        part: nothing-else
        probe:
          machine: '{{node}}'
          user: '{{account}}'
          run: |
            crm_resource -r {{app}} --meta -p is-managed -v false && exit 1
            crm_resource -r {{app}} -p fake -v changed && exit 1
            ! pcs resource update {{app}} op monitor on-fail=fence
        otherwise:
          ko: "{{account}} 계정이 {{app}} 리소스의 다른 설정도 바꿀 수 있습니다."
          en: "{{account}} can change other settings of {{app}} too."
    solutions:
      - |
        a# pcs acl role create operator write xpath "//primitive[@id='{{app}}']/meta_attributes/nvpair[@name='target-role']"
        a# pcs acl user create {{account}} viewer operator
      - |
        a# pcs acl permission add viewer write id {{app}}-meta_attributes-target-role
        a# pcs acl user create {{account}} viewer
    mistake: a# pcs acl permission add viewer write id {{app}}; pcs acl user create {{account}} viewer
