import { expect, test } from 'vitest';
import { startWorld } from '../../lab/worlds/worlds';
import { blankLab } from '../blank';
import { RightAttempts } from '../chooser/right-attempts';
import { runStep } from '../run-step';
import { proposeForText } from './fault-promises';
import { PromiseChooser } from './promises';

const PAIR = 'after-practice-pair';

const pair = await startWorld(PAIR, 1);

const LINK_CUT = 'node2 must survive when the link is cut.';

async function proposed(command: string, prose: string, commands = '') {
  const files = blankLab(PAIR, ['node1', 'node2']);
  const source = files['lab.yaml']?.replace(
    'goals: []',
    'goals: [{id: g, text: {ko: G, en: G}, succeeds: node1# true}]',
  );
  const { world } = await runStep(pair, { machine: 'node1', user: 'root', command: `${command}; sleep 30` });
  const chooser = new PromiseChooser(world, source ?? '', (id) => id, await RightAttempts.of(files, pair));

  const { promises, unkept } = await proposeForText({ prose, commands }, chooser, []);
  return { promises: promises.map(({ promise }) => promise), unkept };
}

test('a cut link gives promises about the service and the winner of the fence race', async () => {
  const delay = 'pcs stonith update fence pcmk_delay_base="node1:0s;node2:10s"';

  expect(await proposed(delay, LINK_CUT)).toEqual({
    promises: [
      { served: '192.168.90.200', oneHolder: '192.168.90.200', under: ['split'] },
      { staysUp: ['node2'], under: ['split'] },
    ],
    unkept: [],
  });
});

test('a fault that the solution does not survive is reported', async () => {
  expect(await proposed('pcs constraint location web avoids node2', '', 'virsh destroy node1')).toEqual({
    promises: [],
    unkept: ['virsh destroy node1'],
  });
});
