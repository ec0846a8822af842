import { expect, test } from 'vitest';
import { tinyLab } from '../../lab/grading/testing';
import { labWorld } from '../../lab/worlds/lab-world';
import { parseScript } from '../../simulation/scripts/script';
import { explain } from '../explain';
import { Replay } from '../work/replay';
import { workOfScript } from '../work/script-work';

test('a broken guard names the line that broke it, and not an earlier one that is alike', async () => {
  const always = "['node1', 'node2'].exists(n, file(n, '/etc/hosts') != '')";
  const guard = { guard: true, checks: [{ always, otherwise: 'Both files were gone.' }] };
  const lab = tinyLab([guard], { world: 'bare', machines: ['node1', 'node2'] });
  const script = 'node1# rm -f /etc/hosts\nnode2# rm -f /etc/hosts\nnode2# sleep 5\nnode2# hostname >> /etc/hosts\n';
  const work = await Replay.of(lab, workOfScript(await labWorld(lab, 1, async () => lab), parseScript(script)));

  expect((await explain(work, { goal: 'g0' }))?.cause).toMatchObject({
    lines: [{ number: 2 }],
    undoBefore: { machine: 'node2', text: 'rm -f /etc/hosts' },
  });
});
