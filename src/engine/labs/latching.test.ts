import { expect, onTestFinished, test } from 'vitest';
import { readFileIfThere } from '../../machine/files';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { simulations } from '../simulations';
import { labCatalogue } from './catalogue';

const files = {
  'lab.yaml': `id: brief
title: Brief
world: ready
topology: {machines: [{name: node1}]}
machines: [node1]
goals: [{id: named, text: Named, latched: true, checks: [{holds: "machines.node1.hostname == 'web1'", otherwise: other}]}]
`,
  'en.md': '# Brief',
  'solution.sh': 'node1# true\n',
};

test('a goal that holds for a second is latched, however fast the computer is', async () => {
  let now = 1;
  const wallClock = { ...realWallClock(), now: () => now };
  const store = memoryStore();
  const labs = labCatalogue([], async () => ({}));
  const engine = new Engine({ factory: simulations, labs, store, world: 'bare', wallClock, seed: () => 1, emit() {} });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  await new ImportedLabs(engine, store).add({ files });
  await engine.openTerminal(1, 'node1', 80, 24);
  const data = 'sleep 5; hostname web1; sleep 1; hostname node1; sleep 5; touch /root/done\r';
  engine.notice({ kind: 'terminal.input', terminal: 1, data });
  await expect.poll(() => readFileIfThere(engine.world.machines.node1!, '/root/done'), { timeout: 60_000 }).toBe('');
  now += 100;
  await expect.poll(() => engine.world.lab?.reached, { timeout: 20_000 }).toHaveProperty('named');
});
