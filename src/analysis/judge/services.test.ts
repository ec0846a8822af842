// docs/reference/judge.md defines a service.
import { expect, test } from 'vitest';
import { clone, configured, DISABLED, group, primitive, serviceOf } from './testing';

test('every top-level resource is a service, except fence devices and remote connections', () => {
  const { services } = configured([
    primitive('alone'),
    '<primitive id="fence" class="stonith" type="fence_virsh"/>',
    '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>',
    group('web', primitive('a'), primitive('b')),
    clone('locks', group('inner', primitive('c'))),
    clone('db', primitive('d'), { promotable: 'true' }),
  ]);
  expect(Object.fromEntries(services.map(({ id, kind }) => [id, kind]))).toEqual({
    alone: 'single',
    web: 'single',
    locks: 'clone',
    db: 'promotable',
  });
});

test.each([
  ['', 'abc', '', false],
  ['c', 'ab', 'c', false],
  ['b', 'a', 'bc', false],
  ['bc', 'a', 'bc', false],
  ['a', 'abc', '', true],
])('a group in which %j is disabled is judged by %s', (stopped, judged, left, isDisabled) => {
  const members = [...'abc'].map((id) => primitive(id, 'Dummy', {}, stopped.includes(id) ? DISABLED : {}));
  const listOf = (ids: string) => [...ids].map((id) => ({ id }));
  expect(serviceOf(group('web', ...members))).toMatchObject({
    primitives: listOf(judged),
    disabled: listOf(left),
    isDisabled,
  });
});
