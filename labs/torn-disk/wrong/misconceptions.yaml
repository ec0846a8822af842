- when: >-
    ['node1', 'node2'].exists(n, file(n, '/srv/orders/1002.txt') != '' &&
    file(n, '/srv/orders/1003.txt') == '' && file(n, '/srv/orders/1005.txt') == '')
  ko: >-
    손상된 디스크보다 백업이 믿을 만해 보이므로 통째로 바꾸는 것이 가장 깔끔해 보입니다.
    그러나 백업에는 node2가 받은 주문이 없어서 이제 그 주문마저 사라졌습니다.
    실행 취소로 되돌린 뒤 빠진 파일만 복원하십시오.
  en: >-
    A backup seems more trustworthy than a damaged disk, so replacing everything looks cleanest.
    But this one lacks the orders that node2 took, and now they are lost too.
    Go back with Undo, and restore only what is missing.
  explains: [found]
  attempts:
    - replace:
        tar -xf: rm /srv/orders/*; tar -xf
        /srv/orders 1002.txt: /srv/orders

# In work that began in 1.2.0, which has no receipts, a repair does bring the order back.
- when: >-
    file('node1', '/root/receipts') != '' &&
    ['node1', 'node2'].all(n, file(n, '/srv/orders/1002.txt') == '') &&
    (meta('Filesystem', 'target-role') == 'Stopped' ||
    ['node1', 'node2'].exists(n, file(n, '/root/.bash_history').contains('xfs_repair')))
  command: xfs_repair
  ko: >-
    파일 시스템이 손상되었으니 복구 도구가 파일을 되찾아 줄 것처럼 보입니다.
    그러나 `xfs_repair`는 구조만 고치고, 사라진 주문의 블록에는 이미 node2의 주문이 들어 있습니다.
    디스크를 마운트한 상태에서 백업에 있는 주문을 복원하십시오.
  en: >-
    The file system was damaged, so a repair seems the way to get its files back.
    But `xfs_repair` restores only the structure, and the blocks of the missing orders now hold node2's.
    With the disk mounted, restore what the backup has.
  explains: [found]
  attempts:
    - without: tar
      append: node1# pcs resource disable orders --wait; xfs_repair -L /dev/sdb

- when: >-
    file('node1', '/root/receipts') != '' && same(option('stonith-enabled'), 'true') &&
    ['node1', 'node2'].exists(n, file(n, '/srv/orders/1003.txt') != '' && !files(n, '/srv/orders').contains('12 chairs'))
  ko: >-
    디스크가 오류 없이 마운트되므로 데이터도 온전해 보입니다.
    그러나 두 노드는 아무 오류 없이 서로의 파일을 덮어썼고, 결제된 주문이 빠져 있습니다.
    디스크를 영수증과 대조하고 백업에 있는 주문을 복원하십시오.
  en: >-
    The disk mounts without an error, so its data seems to be fine.
    But two writers overwrite each other silently, and paid orders are missing.
    Compare the disk with the receipts, and restore what the backup has.
  explains: [found]
  attempts:
    - from: wrong/lost.sh

- common: equal-delays
  explains: [again, weaknesses]
  attempts:
    - append: node1# pcs stonith update kill-node2 pcmk_delay_base=5s

- common: no-delay
  explains: [again, weaknesses]
  attempts:
    - replace:
        ' pcmk_delay_base=5s': ''

- common: devices-unused
  explains: [fencing, service]
  attempts:
    - without: stonith-enabled

- common: crossed-plugs
  explains: [fencing, again]
  attempts:
    - replace:
        node1.example.com:node1: node1.example.com:node2
        node2.example.com:node2: node2.example.com:node1
