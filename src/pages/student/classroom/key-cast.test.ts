import { expect, test } from 'vitest';
import { keyName, withoutSecrets } from './key-cast';

test.each([
  'pcs host auth -u hacluster -p SECRET node1',
  'pcs stonith create f fence_ipmilan password=SECRET ip=x',
  'echo SECRET | passwd --stdin hacluster',
  'mysql -uroot -pSECRET',
  'CREATE USER a IDENTIFIED BY SECRET;',
  'mkdir -p /srv; ssh -p 22 node2; passwd hacluster',
])('the key-cast hides the password of %s, and nothing else', (line) => {
  for (const secret of ['centos', "'two words'"])
    expect(withoutSecrets(line.replace('SECRET', secret))).toBe(line.replace('SECRET', '••••'));
});

test('no key that types a character has a name', () => {
  const q = { key: 'q', code: 'KeyQ', ctrlKey: false, altKey: false, metaKey: false, shiftKey: false };
  for (const more of [
    {},
    { key: 'Q', shiftKey: true },
    { key: '@', ctrlKey: true, altKey: true },
    { key: 'œ', altKey: true },
  ])
    expect(keyName({ ...q, ...more })).toBeNull();
  expect(keyName({ ...q, key: 'ㅂ', ctrlKey: true })).toBe('Ctrl+Q');
});
