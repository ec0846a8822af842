# Built from exercise.md (4uug6a)
id: board
format: 13
title: A notice board
world: ready
topology:
  domain: ""
  prepared: network
  machines:
    - name: web1
      address: 192.168.90.11/24
    - name: web2
      address: 192.168.90.12/24
machines: [web1, web2]

goals:
  - id: file-srv-board
    text: On web1, /srv/board exists.
    checks:
      - state:
          web1: {file /srv/board: true}
  - id: file-srv-board-notice
    text: On web1, /srv/board/notice is as the task says.
    checks:
      - state:
          web1: {file /srv/board/notice: true, file /srv/board/notice line open: true}
  - id: user-editor
    text: On web2, the account editor exists.
    checks:
      - state:
          web2: {user editor: true}

tolerated: all # no cluster
