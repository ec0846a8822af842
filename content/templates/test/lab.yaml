id: test
title:
  ko: 제한 시간이 있는 평가
  en: A timed test
world: ready
machines: [node1, node2]
minutes: 20
unaided: true

variables:
  number: {from: 100, to: 999}

files:
  - {from: files/order.txt, machine: node1, to: /root/order.txt}
  - {from: files/order.txt}

# There is no cluster here. Remove this line if you add one, so that students can't leave it weaker.
tolerated: all

goals:
  - id: account
    weight: 6
    partial: true
    text:
      ko: 두 노드에 op{{number}} 계정이 있습니다.
      en: Both nodes have the account op{{number}}.
    checks:
      - probe: {machine: node1, run: 'id op{{number}}'}
        otherwise: {ko: node1에 없습니다., en: node1 hasn't.}
      - probe: {machine: node2, run: 'id op{{number}}'}
        otherwise: {ko: node2에 없습니다., en: node2 hasn't.}
  - id: address
    weight: 3
    text: {ko: node2의 eth1 IPv4 주소는 무엇입니까?, en: What is the IPv4 address of eth1 on node2?}
    checks:
      - answer: machines.node2.addresses.eth1[0]
        otherwise: {ko: 프리픽스 없이 주소만 씁니다., en: Give the address without its prefix.}
  - id: tidy
    level: extended
    hidden: true
    text: {ko: 작업 지시서를 지웠습니다., en: The work order was removed.}
    checks:
      - holds: file('node1', '/root/order.txt') == ''
        otherwise: {ko: 아직 /root에 있습니다., en: It is still in /root.}
