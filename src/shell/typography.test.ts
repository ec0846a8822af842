import { expect, test } from 'vitest';
import { plainFromSlide } from './typography';

test.each([
  ['pcs\u00a0status', 'pcs status'],
  ['ssh-keygen –N “”', 'ssh-keygen -N ""'],
  ['dnf install –y pcs', 'dnf install -y pcs'],
  ['pcs cluster setup lab node1 –start —enable', 'pcs cluster setup lab node1 --start --enable'],
  ['firewall-cmd –-reload -–permanent ––zone=a', 'firewall-cmd --reload --permanent --zone=a'],
  ['echo ‘it’', "echo 'it'"],
  ['for i in {1…3}', 'for i in {1...3}'],
])('%s was %s', (copied, typed) => {
  expect(plainFromSlide(copied)).toBe(typed);
});

test('a line without typography is as it was meant', () => {
  expect(plainFromSlide("echo '한글' --all")).toBeNull();
});
