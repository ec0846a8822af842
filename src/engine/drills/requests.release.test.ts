import { expect, onTestFinished, test, vi } from 'vitest';
import { chooseDrill } from '../../drills/choose';
import { codeOf } from '../../drills/code';
import type { Debrief } from '../../drills/debrief';
import { builtInCauses } from '../../drills/library';
import { labOfCode } from '../../drills/link';
import { readFileIfThere } from '../../machine/files';
import { momentOf, type Run, runOf } from '../class/run';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { simulations } from '../simulations';
import { answerDrill } from './requests';

test('the debrief of an earlier release’s work lists only the student’s changes', { timeout: 600_000 }, async () => {
  const store = memoryStore();
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  const files = labOfCode(codeOf(chooseDrill(builtInCauses(), { seed: 1, topic: 'fencing', difficulty: 'beginner' })));
  expect((await new ImportedLabs(engine, store).add({ files })).problems).toEqual([]);

  const { name } = Object.values(engine.world.machines).find(
    (each) => each.name !== 'host' && each.power === 'running',
  )!;
  await engine.openTerminal(1, name, 80, 24);
  await vi.waitUntil(() => engine.terminals.states[0] === 'prompt', 60_000);
  engine.notice({ kind: 'terminal.input', terminal: 1, data: 'echo mine > /etc/note\r' });
  await vi.waitUntil(() => readFileIfThere(engine.world.machines[name]!, '/etc/note') === 'mine\n', 60_000);

  // 0.13.0 installed its machines without this package.
  const { world, run } = await engine.act(() => ({
    world: engine.simulation.closed(),
    run: runOf(engine.timeline.log.moment) as Run,
  }));
  const node = world.machines[name]!;
  const { 'subscription-manager': added, ...packages } = node.packages;
  expect(added).toBeDefined();
  const legs = run.legs.map((leg) => ({ ...leg, release: '0.13.0' }));
  await engine.replace({ ...world, machines: { ...world.machines, [name]: { ...node, packages } } }, 'shared run', {
    from: momentOf({ ...run, legs }),
  });

  const { changes } = (await answerDrill(engine, ['debrief', true])) as Debrief;
  expect(changes.own).toEqual([{ place: `${name}: /etc/note`, removed: [], added: ['mine'] }]);
});
