/** Long work is replayed bit by bit in the page's worker, so that a hint doesn't wait for all of it. */

import type { EngineContext } from '../context';
import type { LabPort } from '../ports';

/** Shorter work is replayed while the first hint is read, and isn't worth a second simulator. */
const COMMANDS_MIN = 60;
const COMMANDS_PER_ORDER = 10;

const counts = new WeakMap<LabPort, number>();

/** Call it just before each command is entered. */
export async function keepReplayCurrent(engine: EngineContext): Promise<void> {
  const { labSession, options, timeline, world } = engine;
  const port = labSession.lab;
  if (!port || !options.searchesInPage) return;

  const count = (counts.get(port) ?? 0) + 1;
  counts.set(port, count);
  if (count < COMMANDS_MIN || count % COMMANDS_PER_ORDER !== 0) return;

  const lab = port.variantFor?.(world);
  if (!lab?.findsCauses) return;

  const { moment } = timeline.log;
  const { Explainer } = await import('./explainer');
  engine.explainer ??= new Explainer(engine);
  if (labSession.lab === port && engine.explainer instanceof Explainer) engine.explainer.prepare(lab, moment);
}
