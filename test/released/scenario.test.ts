import { expect, test } from 'vitest';
import { scenarioOf } from '../../src/authoring/scenario/files';
import { readLabFiles } from '../../src/cli/labs';

test('the zip of a scenario of 1.4.0 can be edited in the six steps again', () => {
  expect(scenarioOf(readLabFiles('test/released/1.4.0/scenario.zip'))).toMatchObject({
    cluster: { world: 'after-practice-pair', tools: 'current', lines: 'node1# echo duty > /etc/motd\n' },
    damage: 'node1# pcs stonith update fence pcmk_delay_base=\nnode1# pcs resource disable website\n',
    repair: 'node1# pcs stonith update fence pcmk_delay_base=node1:5s\nnode1# pcs resource enable website\n',
    faults: [
      { kind: 'link', from: 'node1', to: 'node2', cut: true },
      { kind: 'process', machine: 'node1', name: 'corosync', action: 'kill' },
    ],
    checks: [{ text: 'The login message stays', command: 'test -e /etc/motd', on: 'service' }],
    choices: { 'cut-node1': expect.arrayContaining(['survives']) },
    tickets: { en: { title: 'The site is down' } },
  });
});
