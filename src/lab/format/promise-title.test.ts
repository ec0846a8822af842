import { expect, test } from 'vitest';
import { promiseTitle } from './promise-title';

test("a promise's title is one sentence", () => {
  expect(promiseTitle({ under: ['split'], served: 'web', oneHolder: 'web', staysUp: ['node1'] })).toEqual({
    ko: '네트워크 분할 후에도 web 서비스가 응답하고, 한 곳에서만 실행되고, node1 노드가 살아남습니다.',
    en: 'After a network split, web still answers, it runs on one node only, and node1 stays up.',
  });
  expect(promiseTitle({ under: ['reboot', 'kill'], oneHolder: 'db' }).ko).toBe(
    '재부팅, 리소스 강제 종료 후에도 db 서비스가 한 곳에서만 실행됩니다.',
  );
});

test('a title names a service, and not its selector', () => {
  const mount = 'Filesystem directory=/mnt/data fstype=xfs';
  expect(promiseTitle({ under: ['power-off'], served: mount, oneHolder: mount })).toEqual({
    ko: '전원 차단 후에도 /mnt/data 파일 시스템 서비스가 응답하고, 한 곳에서만 실행됩니다.',
    en: 'After a power loss, the filesystem on /mnt/data still answers and it runs on one node only.',
  });
  expect(promiseTitle({ under: ['kill'], served: 'systemd:mariadb|heartbeat:mysql' }).en).toBe(
    'After a killed resource, mariadb still answers.',
  );
});
