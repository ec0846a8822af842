import { expect, test } from 'vitest';
import { adviceFor, correctionBetween } from './correction';

test.each([
  ['<Location /server-stats>', '<Location /server-status>', '/server-stats', 'Try `/server-status`.'],
  ['order a then b', 'order b then a', 'a then b', 'Try `b then a`.'],
  ['level add 1 n a b', 'level add 1 n a', 'b', 'Try it without `b`.'],
  ['drbdadm primary r', 'drbdadm primary --force r', '', 'Try adding `--force`.'],
  ['  </Location', '</Location>', '</Location', 'Try `</Location>`.'],
])('%j is corrected to %j', (wrong, right, word, advice) => {
  const correction = correctionBetween(wrong, right);

  expect([correction.from, adviceFor(correction, wrong)?.en]).toEqual([word, advice]);
});

test.each([
  'echo lemon | passwd --stdin ann',
  'pcs host auth a -u hacluster -p lemon',
  'pcs stonith update f password=lemon',
  'mysql -u ann -plemon',
])('the right password for %j is withheld', (command) => {
  expect(adviceFor(correctionBetween(command, command.replace('lemon', 'orange')), command)).toBeUndefined();
});

test('a quoted setting is corrected beside a password, but a quoted password is not', () => {
  const command = "pcs stonith create f fence_virsh password='lemon' pcmk_host_map='a:b;b:a'";
  const adviceOn = (from: string, to: string) =>
    adviceFor(correctionBetween(command, command.replace(from, to)), command)?.en;

  expect(adviceOn('a:b;b:a', 'a:a;b:b')).toBe('Try `a:a;b:b`.');
  expect(adviceOn('lemon', 'orange')).toBeUndefined();
});

test.each(["fence_ipmilan username='admin' password='admin'", "fence_ipmilan --username='admin' -p admin"])(
  'the right password is withheld where the wrong one is also the account: %s',
  (command) => {
    expect(adviceFor({ from: 'admin', to: 'admin1' }, command)).toBeUndefined();
  },
);
