# Each goal is met only if input reaches the right program in the right order.
id: drill
title: {ko: 입력 연습, en: Input drill}
world: ready
machines: [node1, node2, node3, host]
minutes: 600
goals:
  - id: editor
    text: &text {ko: 목표, en: Goal}
    checks: [{probe: {machine: node1, run: cat /root/note, shows: '^한글 note$'}, otherwise: *text}]
  - id: password
    text: *text
    checks: [{probe: {machine: node2, run: cat /root/copied, shows: '^httpd'}, otherwise: *text}]
  - id: interrupt
    text: *text
    checks: [{probe: {machine: node1, run: test -f before -a -f after -a ! -f never}, otherwise: *text}]
  - id: ahead
    text: *text
    checks: [{probe: {machine: node1, run: cat /root/ahead, shows: '^one two$'}, otherwise: *text}]
  - id: rebooted
    text: *text
    checks: [{probe: {machine: node2, run: test -f booted -a -f synced}, otherwise: *text}]
  - id: moment
    text: *text
    latched: true
    checks: [{probe: {machine: node1, run: test -f /root/moment}, otherwise: *text}]
  - id: question
    text: *text
    checks: [{answer: size(machines.node1.hostname), otherwise: *text}]
  - id: background
    text: *text
    checks: [{probe: {machine: node1, run: cat /root/seen, shows: '^late$'}, otherwise: *text}]
