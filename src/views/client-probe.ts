/** What the judge's client has seen of a run, for the topology and the timeline. */
import type { Health } from '../analysis/health/state';
import { lostFilesText, problemText } from '../analysis/judge/messages';
import type { AddressState, Observation } from '../analysis/judge/observe';
import type { Problem } from '../analysis/judge/problem';
import type { Answer } from '../analysis/judge/request';
import type { World } from '../world/world';
import { plannedOutagesIn } from './account/accounts';
import { cacheServerOf, sightingsOf } from './account/sightings';
import type { ClientView, ServiceView } from './cluster-view';
import { type LabService, labServiceOf } from './lab-service';
import { NO_DECLARED_SERVICE, type ServiceCheck } from './service-check-view';

export interface ClientViews {
  readonly clients: readonly ClientView[];
  readonly services: readonly ServiceView[];
  readonly serviceCheck: ServiceCheck;
  readonly health: Health;
}

/** The client as it is once it has made the lab's request, too. */
function withLabService(client: ClientView, { answers, pinged }: LabService): ClientView {
  const own = answers.filter(({ address }) => address === client.address);
  const answer: Answer | undefined = own.find(({ problem }) => problem) ?? (client.port === null ? own[0] : undefined);
  if (!answer)
    return client.port === null && pinged.includes(client.address) ? { ...client, isPingEnough: true } : client;

  const { isUnverified: _isUnverified, onlyConnects: _onlyConnects, ...rest } = client;
  const { port, problem, machine, seen } = answer;
  return {
    ...rest,
    port,
    client: answer.client,
    servedBy: problem ? null : machine,
    problem: problem && { kind: problem.kind, text: problemText(problem) },
    ...(!problem && !seen && { onlyConnects: true }),
  };
}

function requestOf(problem: Problem | null, answers: readonly Answer[]): Pick<ServiceView, 'request'> {
  const failed = problem && answers.find((answer) => answer.problem === problem);
  if (!failed) return {};

  return { request: { address: failed.address, port: failed.port, isAnswered: problem.kind !== 'no-answer' } };
}

/** Two services can be configured with one address. The page knows a client by its address, and shows the one that fails. */
const onePerAddress = (addresses: readonly AddressState[]): AddressState[] =>
  [...Map.groupBy(addresses, ({ address }) => address).values()].flatMap(
    (states) => states.find(({ problem }) => problem) ?? states.slice(0, 1),
  );

/** `earlier` yields the worlds that led to `world`, newest first. */
export function clientsOf(
  world: World,
  earlier: Iterable<World>,
  healthOf: (observation: Observation) => Health,
  declared = NO_DECLARED_SERVICE,
): ClientViews {
  const sightings = sightingsOf(world, earlier);
  const { observation } = sightings;
  const { addresses, services } = observation;
  const planned = plannedOutagesIn(sightings, addresses);
  const labService = labServiceOf(observation, declared);

  const judged = onePerAddress(addresses).flatMap((state): ClientView | [] => {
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
      ...(!problem && answers.some(({ expected }) => (expected?.status ?? 0) >= 400) && { hasErrorPage: true }),
      ...(state.isUnverified && { isUnverified: true }),
      holders,
      ...(problem?.kind === 'no-answer' && problem.how === 'prohibited' && { isRejected: true }),
      problem: problem && {
        kind: problem.kind === 'storage' && problem.awaitsLocks ? 'locks' : problem.kind,
        text: problemText(problem),
      },
      downSince,
      lastOutage: outage && !outage.isUnresolved ? outage : null,
      ...(planned.includes(address) && { wasPlanned: true }),
    };
  });
  const clients = judged.map((client) => withLabService(client, labService));

  const { lacks } = labService;
  const isAnswered =
    lacks.length === 0 &&
    clients.some(({ port, isPingEnough }) => port !== null || isPingEnough) &&
    clients.every(({ problem, isUnverified, hasErrorPage }) => !problem && !isUnverified && !hasErrorPage);

  return {
    health: healthOf(observation),
    clients,
    serviceCheck: { isAnswered, lacks },
    services: services.map(({ service: { id, isDisabled }, problem, lostFiles, downSince, outages }) => ({
      id,
      isDisabled,
      problem: problem && problemText(problem),
      ...(problem?.kind === 'storage' && (problem.awaitsLocks ? { awaitsLocks: true } : { lacksStorage: true })),
      ...requestOf(
        problem,
        addresses.flatMap(({ answers }) => answers),
      ),
      loss: lostFiles > 0 ? lostFilesText(id, lostFiles) : null,
      downSince,
      outages,
    })),
  };
}
