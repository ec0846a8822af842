import { expect, test } from 'vitest';
import type { Fault } from '../../faults/fault';
import { startWorld } from '../../lab/worlds/worlds';
import { blankLab } from '../blank';
import { faultStep, recordedFaults } from '../recorded-faults';
import { runStep } from '../run-step';
import { stepText } from '../script-text';
import { proposeForFaults } from './fault-promises';
import { promisedFault } from './promised-fault';
import { PromiseChooser } from './promises';
import { RightAttempts } from './right-attempts';

const PAIR = 'after-practice-pair';
const CUT: Fault = { kind: 'link', from: 'node1', cut: true };

const pair = await startWorld(PAIR, 1);

async function proposed(command: string, faults: readonly Fault[], more = '') {
  const files = blankLab(PAIR, ['node1', 'node2']);
  const source = files['lab.yaml']?.replace(
    'goals: []',
    `goals: [{id: g, text: {ko: G, en: G}, succeeds: node1# true}]\n${more}`,
  );
  const { world } = await runStep(pair, { machine: 'node1', user: 'root', command: `${command}; sleep 30` });
  const chooser = new PromiseChooser(world, source ?? '', (id) => id, await RightAttempts.of(files, pair));

  const script = faults.map((fault) => `# ${stepText(faultStep(fault))}`).join('\n');
  const { promises, untested } = await proposeForFaults(recordedFaults(script), chooser, []);
  return { promises: promises.map(({ promise }) => promise), untested };
}

test('a cut link gives promises about the service and the winner of the fence race', async () => {
  const delay = 'pcs stonith update fence pcmk_delay_base="node1:0s;node2:10s"';

  expect(await proposed(delay, [CUT, { kind: 'heal' }, CUT])).toEqual({
    promises: [
      { served: '192.168.90.200', oneHolder: '192.168.90.200', under: ['split'] },
      { staysUp: ['node2'], under: ['split'] },
    ],
    untested: [],
  });
});

test('a fault that gets no promise is reported with the reason', async () => {
  const faults: Fault[] = [
    { kind: 'disk', machine: 'node1', action: 'fill' },
    { kind: 'power', machine: 'node1', action: 'off' },
  ];

  expect(await proposed('pcs constraint location web avoids node2', faults)).toEqual({
    promises: [],
    untested: [
      { line: 1, why: 'no-promise' },
      { line: 2, why: 'not-kept' },
    ],
  });
});

test("a fault that one of the lab's promises has is not proposed again", async () => {
  const stated = 'promises: [{served: 192.168.90.200, under: [split]}]';

  expect(await proposed('true', [CUT], stated)).toEqual({ promises: [], untested: [] });
});

test.each<[Fault, string | undefined]>([
  [CUT, 'isolate'],
  [{ ...CUT, to: 'node2' }, undefined],
  [{ ...CUT, oneWay: true }, undefined],
  [{ ...CUT, network: 'none' }, undefined],
  [{ kind: 'preset', preset: 'halves' }, 'split'],
  [{ kind: 'process', machine: 'node1', name: 'corosync', action: 'kill' }, 'corosync'],
  [{ kind: 'process', machine: 'node1', name: 'corosync', action: 'stop' }, undefined],
])('among three nodes, %j stands for %s', async (fault, kind) => {
  expect(promisedFault(fault, await startWorld('after-trio', 1))).toBe(kind);
});
