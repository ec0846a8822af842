import { type Browsing, browse } from '../../programs/network/browser/browse';
import type { Outcome, Visit } from '../../programs/network/browser/page';
import type { Engine } from '../engine';
import type { SimulationPort } from '../ports';

/** Wall ms between two looks whether the world that a page is awaited from is still the present one. */
const LOOK_MS = 250;

const loading = new WeakMap<SimulationPort, Browsing>();

/** The deed itself: stops what the browser is loading, and begins the visit, if there is one. */
export async function beginVisit(simulation: SimulationPort, visit: Visit | null): Promise<Outcome | null> {
  loading.get(simulation)?.stop();
  if (!visit || !simulation.processes) return null;
  const browsing = browse(simulation.processes, visit);
  loading.set(simulation, browsing);
  return browsing.outcome;
}

/** Every visit is logged, as even reading leaves a line in a server's log; sending a form is an undo step. */
export async function answerVisit(engine: Engine, visit: Visit | null): Promise<Outcome | null> {
  if (engine.timeline.shown) await engine.look('present', null);
  return engine.act(() => {
    const { simulation, timeline, persistence, world } = engine;
    if (visit?.form !== undefined)
      persistence.checkpoints.push(`${visit.machine}: POST ${visit.url}`, world, timeline.log.moment);
    timeline.log.write({ kind: 'visit', visit });
    let looking: ReturnType<typeof setInterval>;
    // A simulation that was replaced never runs again.
    const replaced = new Promise<null>((done) => {
      looking = setInterval(() => engine.simulation !== simulation && done(null), LOOK_MS);
    });
    return Promise.race([beginVisit(simulation, visit), replaced]).finally(() => clearInterval(looking));
  });
}
