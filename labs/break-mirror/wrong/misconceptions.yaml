- common: drbd-policy-alone
  explains: [search]
  attempts:
    - replace:
        '\n  handlers { fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh; }': ''

- common: drbd-handlers-alone
  explains: [search]
  attempts:
    - replace:
        'net { fencing resource-only; }': ''

- when: >-
    ['node1', 'node2'].exists(n, files(n, '/etc/drbd.d').matches(r'(?m)^[^#\n]*protocol\s+C'))
    && ['node1', 'node2'].all(n, !('fence-peer' in machines[n].drbd.options.r0))
  ko: >-
    프로토콜 C는 두 디스크에 모두 쓴 뒤에 쓰기를 확정하므로 아무것도 잃지 않을 것 같습니다.
    그러나 연결된 상대만 기다리므로, 복제가 끊기면 Primary는 혼자 계속 씁니다.
    펜싱 정책과 핸들러로 뒤처진 사본의 승격을 막으십시오.
  en: >-
    Protocol C confirms a write once both disks have it, so it seems that none can be lost.
    But it waits only for a connected peer, and without one the Primary goes on writing alone.
    Bar the stale copy from promotion, with a fencing policy and its handlers.
  command: protocol
  explains: [search]
  attempts:
    - from: wrong/protocol-only.sh
