/**
 * What the judge's client has seen of a run, for the topology and the timeline. Its observations are kept beside the
 * worlds, so it changes neither a run nor its replay.
 */
import type { Health } from '../analysis/health/state';
import { lostFilesText, problemText } from '../analysis/judge/messages';
import { type Observation, observe } from '../analysis/judge/observe';
import { isContentRedefined } from '../analysis/judge/redefinition';
import type { World } from '../world/world';
import type { ClientView, ServiceView } from './cluster-view';

export interface ClientViews {
  readonly clients: readonly ClientView[];
  readonly services: readonly ServiceView[];
  readonly health: Health;
}

const observations = new WeakMap<World, Observation>();

function observationOf(world: World, earlier: Iterable<World>): Observation {
  const known = observations.get(world);
  if (known) return known;
  const unseen: World[] = [];
  let latest: Observation | undefined;
  for (const each of earlier) {
    latest = observations.get(each);
    if (latest) break;
    unseen.push(each);
  }
  for (const each of [...unseen.reverse(), world]) {
    latest = observe(each, latest, isContentRedefined);
    observations.set(each, latest);
  }
  return latest as Observation;
}

/** `earlier` yields the worlds that led to `world`, newest first. */
export function clientsOf(
  world: World,
  earlier: Iterable<World>,
  healthOf: (observation: Observation) => Health,
): ClientViews {
  const observation = observationOf(world, earlier);
  const { addresses, services } = observation;
  return {
    health: healthOf(observation),
    clients: addresses.flatMap(({ address, answers, holders, problem, downSince, outages }) => {
      const answer = answers.find((each) => each.problem) ?? answers[0];
      if (!answer) return [];
      return {
        address,
        port: answer.port,
        client: answer.client,
        servedBy: problem ? null : answer.machine,
        ...(!problem && answer.port !== null && !answer.seen && { onlyConnects: true }),
        holders,
        problem: problem && {
          kind: problem.kind === 'storage' && problem.awaitsLocks ? 'locks' : problem.kind,
          text: problemText(problem),
        },
        downSince,
        lastOutage: outages.at(-1) ?? null,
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
