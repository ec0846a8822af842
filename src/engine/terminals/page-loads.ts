import { type Browsing, browse } from '../../programs/network/browser/browse';
import type { Outcome, Visit } from '../../programs/network/browser/page';
import type { EngineContext } from '../context';
import type { SimulationPort } from '../ports';

/** How often a pending page load checks whether the world was replaced, in wall-clock ms. */
const POLL_MS = 250;

const loading = new WeakMap<SimulationPort, Browsing>();

/** Stops the browser's current load, and starts `visit` unless it is null. */
export async function beginVisit(simulation: SimulationPort, visit: Visit | null): Promise<Outcome | null> {
  loading.get(simulation)?.stop();
  if (!visit || !simulation.processes) return null;
  const browsing = browse(simulation.processes, visit);
  loading.set(simulation, browsing);
  return browsing.outcome;
}

/** Gives up once the simulation is no longer current. It never runs again then, so its load would never finish. */
export function visitWhile(
  simulation: SimulationPort,
  visit: Visit | null,
  isCurrent: () => boolean,
): Promise<Outcome | null> {
  let poll: ReturnType<typeof setInterval>;
  const replaced = new Promise<null>((done) => {
    poll = setInterval(() => isCurrent() || done(null), POLL_MS);
  });
  return Promise.race([beginVisit(simulation, visit), replaced]).finally(() => clearInterval(poll));
}

/** Every visit is logged, since even a GET adds a line to the server's log. Submitting a form is also an undo step. */
export async function answerVisit(engine: EngineContext, visit: Visit | null): Promise<Outcome | null> {
  const { playback } = engine.labSession;
  if (playback?.visit) return playback.visit(visit);
  if (engine.timeline.shown) await engine.look('present', null);
  return engine.act(() => {
    const { simulation, timeline, persistence, world } = engine;
    if (visit?.form !== undefined)
      persistence.checkpoints.push(`${visit.machine}: POST ${visit.url}`, world, timeline.log.moment);
    timeline.log.write({ kind: 'visit', visit });
    return visitWhile(simulation, visit, () => engine.simulation === simulation);
  });
}
