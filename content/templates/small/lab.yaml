id: small
title:
  ko: 머신에 이름 붙이기
  en: Name a machine
world: ready
machines: [node1]

# There is no cluster here. Remove this line if you add one, so that students can't leave it weaker.
tolerated: all

goals:
  - id: name
    text:
      ko: node1의 이름은 재부팅 뒤에도 web1입니다.
      en: node1 is called web1, also after a reboot.
    checks:
      - holds: machines.node1.hostname == 'web1'
        otherwise:
          ko: 이름이 다릅니다.
          en: It has another name.
      - probe: {machine: node1, run: cat /etc/hostname, shows: '^web1$'}
        otherwise:
          ko: 재부팅하면 이름이 사라집니다.
          en: The name won't survive a reboot.

hints:
  - goal: name
    nudge:
      ko: hostnamectl의 출력을 봅니다.
      en: See what hostnamectl prints.
    diagnosis:
      ko: 정적 호스트 이름을 바꾸어야 합니다.
      en: It is the static host name that has to change.
    command: {machine: node1, type: hostnamectl set-hostname web1}
  - goal: reboot
    nudge: {ko: /etc/hostname을 봅니다., en: Look at /etc/hostname.}
    diagnosis: {ko: 머신은 이 파일에 적힌 이름으로 부팅합니다., en: A machine boots with the name in this file.}
    command: {machine: node1, type: cat /etc/hostname}

exam:
  - id: reboot
    title: {ko: node1이 재부팅합니다., en: node1 reboots.}
    do: [{reboot: node1}]
    expect:
      - within: 90
        holds: machines.node1.running && machines.node1.hostname == 'web1'
        text: {ko: 이름이 남아 있습니다., en: The name stays.}
