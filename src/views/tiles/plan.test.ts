import { expect, test } from 'vitest';
import { tinyLab } from '../../lab/grading/testing';
import { planTiles } from './plan';

const TITLE = 'An author has written a longer title.';
const run = (command: string) => ({ run: { machine: 'node1', command } });

const trialOf = (id: string, actions?: readonly object[], title = TITLE) => ({
  id,
  title,
  do: actions,
  expect: [{ holds: 'true', text: 'E', within: 1 }],
});

const tilesOf = (fields: object) => planTiles(tinyLab(undefined, fields).exam);

test.each<[string, object[] | undefined]>([
  ['power', [{ powerOff: 'runs(web)' }, { wait: 10 }, { powerOn: 'runs(web)' }]],
  ['powers', [{ powerOff: 'node1' }, { powerOff: 'node2' }]],
  ['reboot', [run('pcs node standby node3'), { reboot: 'node3' }]],
  ['link', [{ fault: { kind: 'link', from: 'node1', to: 'node2', cut: true } }]],
  ['repair', [{ unplug: 'node1 eth1' }, { fault: { kind: 'heal' } }]],
  ['bmc', [{ fault: { kind: 'fence', machine: 'node1', state: 'fails' } }, { powerOff: 'node1' }]],
  ['hang', [run('pkill -STOP -x httpd')]],
  ['standby', [run('pcs node standby node1')]],
  ['command', [run('su - guest -c "pcs node standby node1"')]],
  ['review', undefined],
])('the picture %s is chosen from what the trial does', (picture, actions) => {
  expect(tilesOf({ exam: [trialOf('a', actions)] })[0]?.picture).toBe(picture);
});

test('a fault names one tile, and the author’s titles tell the others apart', () => {
  const exam = [
    trialOf('a', [{ reboot: 'node1' }]),
    trialOf('b', [{ reboot: 'node2' }]),
    trialOf('c', [{ unplug: 'node1 eth1' }], 'The uplink fails.'),
  ];

  expect(tilesOf({ exam }).map(({ name }) => name.en)).toEqual([
    'A reboot',
    TITLE.slice(0, -1),
    'The uplink fails',
    'Hidden risks',
  ]);
});

test('a fault doesn’t name a tile after another of its kind that has a title', () => {
  const exam = [trialOf('a', [{ reboot: 'node1' }], 'node1 reboots'), trialOf('b', [{ reboot: 'node2' }])];

  expect(tilesOf({ exam }).map(({ name }) => name.en)).toEqual(['node1 reboots', TITLE.slice(0, -1), 'Hidden risks']);
});

test('derived trials of one kind share a tile, and so do many commands', () => {
  const exam = ['a', 'b', 'c', 'd'].map((id) => trialOf(id, [run(`try ${id}`)]));
  const promises = [
    { id: 'web', served: 'web', under: ['power-off', 'kill'] },
    { id: 'db', served: 'db', under: ['power-off'] },
  ];

  expect(tilesOf({ exam, promises }).map(({ name, trials }) => `${name.en}: ${trials}`)).toEqual([
    '4 checks: a,b,c,d',
    'A power cut: web,db',
    'A killed service: web',
    'Hidden risks: weaknesses',
  ]);
});
