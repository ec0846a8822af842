import type { Translated } from '../../text/translated';
import type { Engine } from '../engine';
import { setCustomers } from './customers';

const IN_LAB: Translated = {
  ko: '고객의 주문은 샌드박스에서만 받을 수 있습니다.',
  en: 'Customers place orders only in the Sandbox.',
};

/** Starts or stops the customers as an undo step, forking first if the past is displayed. Null, or why that isn't possible. */
export async function answerCustomers(engine: Engine, running: boolean): Promise<Translated | null> {
  if (engine.lab === null && engine.timeline.shown) await engine.fork();

  // Wrapped, because the simulation has no next turn while an action is awaited.
  const { outcome } = await engine.act(() => ({ outcome: switchCustomers(engine, running) }));
  return outcome;
}

async function switchCustomers(engine: Engine, running: boolean): Promise<Translated | null> {
  const { world, timeline, simulation, persistence } = engine;
  if (world.lab) return IN_LAB;
  if (running === (world.orders?.isRunning ?? false)) return null;

  const { moment } = timeline.log;
  timeline.log.write({ kind: 'customers', running });
  const problem = await setCustomers(simulation.runtime, running);
  if (problem === null) persistence.checkpoints.push(running ? 'start customers' : 'stop customers', world, moment);
  return problem;
}
