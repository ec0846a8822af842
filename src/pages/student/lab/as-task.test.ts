import { expect, test } from 'vitest';
import { asTask } from './as-task';

test.each([
  ['클러스터가 가상 IP 192.168.90.200을 관리합니다.', '클러스터가 가상 IP 192.168.90.200을 관리해야 합니다.'],
  ['node3이 펜싱되어 다시 멤버가 되었습니다.', 'node3이 펜싱되어 다시 멤버가 되어야 합니다.'],
  ['파일 시스템이 1 GiB 이상 커졌습니다.', '파일 시스템이 1 GiB 이상 커져야 합니다.'],
  ['같은 디스크가 보입니다.', '같은 디스크가 보여야 합니다.'],
  ['암호는 centos입니다', '암호는 centos여야 합니다'],
  ['ACL이 있습니다. 다른 노드는 거부됩니다.', 'ACL이 있어야 합니다. 다른 노드는 거부됩니다.'],
  ['서비스가 실행되어야 합니다.', '할 일: 서비스가 실행되어야 합니다.'],
  ['로그를 돕습니다.', '할 일: 로그를 돕습니다.'],
  ['클러스터 만들기', '할 일: 클러스터 만들기'],
  ['The service runs.', '할 일: The service runs.'],
])('%s', (goal, task) => {
  expect(asTask(goal, 'ko')).toBe(task);
});

test('an English goal is labelled', () => {
  expect(asTask('The service runs.', 'en')).toBe('To do: The service runs.');
});

test.each([
  ['디스크가 UpToDate입니다.', '디스크가 UpToDate여야 합니다.'],
  ['노드가 Online입니다.', '노드가 Online이어야 합니다.'],
])('an English word decides the ending of %s', (goal, task) => {
  expect(asTask(goal, 'ko')).toBe(task);
});
