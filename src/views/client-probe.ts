/** What the judge's client has seen of a run, for the topology and the timeline. */
import type { Health } from '../analysis/health/state';
import { lostFilesText, problemText } from '../analysis/judge/messages';
import type { Observation } from '../analysis/judge/observe';
import type { World } from '../world/world';
import { plannedOutagesIn } from './account/accounts';
import { cacheServerOf, sightingsOf } from './account/sightings';
import type { ClientView, ServiceView } from './cluster-view';

export interface ClientViews {
  readonly clients: readonly ClientView[];
  readonly services: readonly ServiceView[];
  readonly health: Health;
}

/** `earlier` yields the worlds that led to `world`, newest first. */
export function clientsOf(
  world: World,
  earlier: Iterable<World>,
  healthOf: (observation: Observation) => Health,
): ClientViews {
  const sightings = sightingsOf(world, earlier);
  const { observation } = sightings;
  const { addresses, services } = observation;
  const planned = plannedOutagesIn(sightings, addresses);

  return {
    health: healthOf(observation),
    clients: addresses.flatMap((state) => {
      const { address, answers, holders, problem, downSince, outages } = state;
      const cachedBy = cacheServerOf(state);
      const answer = answers.find((each) => each.problem) ?? answers[0];
      if (!answer) return [];

      const outage = outages.at(-1);
      return {
        address,
        port: answer.port,
        client: answer.client,
        servedBy: problem ? null : answer.machine,
        ...(cachedBy && { cachedBy }),
        ...(!problem && answer.port !== null && !answer.seen && { onlyConnects: true }),
        ...(state.isUnverified && { isUnverified: true }),
        holders,
        problem: problem && {
          kind: problem.kind === 'storage' && problem.awaitsLocks ? 'locks' : problem.kind,
          text: problemText(problem),
        },
        downSince,
        lastOutage: outage && !outage.isUnresolved ? outage : null,
        ...(planned.includes(address) && { wasPlanned: true }),
      };
    }),
    services: services.map(({ service: { id, isDisabled }, problem, lostFiles, downSince, outages }) => ({
      id,
      isDisabled,
      problem: problem && problemText(problem),
      ...(problem?.kind === 'storage' && (problem.awaitsLocks ? { awaitsLocks: true } : { lacksStorage: true })),
      loss: lostFiles > 0 ? lostFilesText(id, lostFiles) : null,
      downSince,
      outages,
    })),
  };
}
