import { expect, onTestFinished, test, vi } from 'vitest';
import { chooseDrill } from '../../drills/choose';
import { codeOf } from '../../drills/code';
import type { Debrief } from '../../drills/debrief';
import { builtInCauses } from '../../drills/library';
import { labOfCode } from '../../drills/link';
import { readFileIfThere } from '../../machine/files';
import { labelOf } from '../class/check-text';
import { handIn } from '../class/hand-in';
import { momentOf, type Run, runOf } from '../class/run';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';
import { answerDrill } from './requests';

test('a debrief lists only the student’s changes after an update, and giving up is recorded', {
  timeout: 600_000,
}, async () => {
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

  const handedIn = async () => labelOf((await handIn(engine, stageOf(engine, simulations), 'Student', false)).file);
  expect(await handedIn()).not.toMatchObject({ label: { gaveUp: true } });

  // A replay refuses this patch.
  const damaged = legs.map((leg) => ({ ...leg, patches: [{ op: 'remove' as const, path: ['cause'] }] }));
  await engine.replace(engine.simulation.closed(), 'shared run', {
    from: momentOf({ ...run, legs: [...legs, ...damaged] }),
  });
  const afterGivingUp = (await answerDrill(engine, ['debrief', false])) as Debrief;
  expect(afterGivingUp.changes.own).toBeNull();
  expect(await handedIn()).toMatchObject({ label: { gaveUp: true } });
});
