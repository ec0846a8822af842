/**
 * Tries the service that a lab declares. The judge reads its services from the cluster's configuration, so it can't miss
 * one that was deleted or is not built yet. No grade rests on this.
 */
import { clustersOf } from '../analysis/facts/clusters';
import { findResources, type Primitive } from '../analysis/facts/primitives';
import { serversIn } from '../analysis/judge/clusters';
import { clientsFor } from '../analysis/judge/endpoints';
import { defaultPort, isSocketOf } from '../analysis/judge/listeners';
import { problemText } from '../analysis/judge/messages';
import type { Observation } from '../analysis/judge/observe';
import { type Answer, ask } from '../analysis/judge/request';
import { weakMemoize } from '../kernel/memoize';
import { entryOf } from '../kernel/records';
import type { DeclaredService, EndpointView, Lack } from './service-check-view';

export interface LabService {
  /** From the endpoints that the judge doesn't ask. */
  readonly answers: readonly Answer[];
  readonly lacks: readonly Lack[];
  /** The addresses at which a ping is all the service that the lab wants. */
  readonly pinged: readonly string[];
}

function answerAt(
  { world, services, addresses }: Observation,
  endpoint: DeclaredService['endpoints'][number],
): Answer[] {
  const { address, port, client: named = '' } = endpoint;
  const judged = addresses.find((each) => each.address === address);
  if (judged && (judged.problem || port === null || judged.answers.some((answer) => answer.port === port))) return [];

  // A firewall may admit only the lab's own client.
  const [outsider] = clientsFor(world, address, new Set(serversIn(world).map(({ name }) => name)));
  const own = entryOf(world.machines, named)?.power === 'running' ? named : undefined;
  const all = services.map(({ service }) => service);
  const answers = [outsider, own].flatMap((client) =>
    client === undefined ? [] : ask(world, { service: '', client, address, port }, all),
  );

  const right = answers.find(({ problem }) => !problem);
  return right ? [right] : answers.slice(0, 1);
}

function lackAt({ addresses }: Observation, { address, port, problem }: Answer): Lack[] {
  if (!problem) return [];

  const judged = addresses.find((each) => each.address === address);
  return [
    {
      kind: problem.kind === 'no-answer' ? 'unanswered' : 'wrong-answer',
      endpoint: { address, port },
      problem: problemText(problem),
      isConfigured: judged !== undefined,
      isStarted: judged?.isUnverified === true,
    },
  ];
}

/** The judge takes a closed port beside an open one to be for local use, unless it has seen it answer. */
function unaskedEndpoints({ world, services, addresses }: Observation, { id, type }: Primitive): EndpointView[] {
  const service = services.find((each) => each.service.primitives.some((member) => member.id === id))?.service;

  return addresses.flatMap(({ address, answers, holders }) => {
    const sockets = holders.flatMap((name) => entryOf(world.machines, name)?.network.sockets ?? []);
    const ports = sockets.filter((socket) => isSocketOf(type, socket)).map(({ port }) => port);
    const port = ports.find((each) => each === defaultPort(type)) ?? ports[0] ?? defaultPort(type);

    const isUsedHere = answers.some((answer) => answer.service === service?.id);
    const isAsked = answers.some((answer) => answer.port !== null && ports.includes(answer.port));
    return isUsedHere && !isAsked && port !== undefined ? { address, port } : [];
  });
}

function endpointsOf(
  observation: Observation,
  { endpoints, reachable }: DeclaredService,
): DeclaredService['endpoints'] {
  const servers = reachable.flatMap((selector) => findResources(observation.world, selector)?.primitives ?? []);
  return [...endpoints, ...servers.flatMap((server) => unaskedEndpoints(observation, server))];
}

/** The judge keeps its list of addresses while nothing has changed that a client could see. */
const knownAnswers = weakMemoize((_: Observation['addresses']) => new Map<DeclaredService, Answer[]>());

function answersOf(observation: Observation, declared: DeclaredService): Answer[] {
  const known = knownAnswers(observation.addresses);
  const answers =
    known.get(declared) ?? endpointsOf(observation, declared).flatMap((endpoint) => answerAt(observation, endpoint));
  known.set(declared, answers);
  return answers;
}

function doEarlierServicesWork({ world, services }: Observation): boolean {
  const earlier = services.filter(({ service }) =>
    service.primitives.some(({ id }) => world.lab?.inherited?.includes(id)),
  );
  return earlier.length > 0 && earlier.every(({ problem }) => !problem);
}

export function labServiceOf(observation: Observation, declared: DeclaredService): LabService {
  const { world, services } = observation;
  const answers = answersOf(observation, declared);
  const lacks = answers.flatMap((answer) => lackAt(observation, answer));

  const selections = declared.resources.map((selector) => findResources(world, selector)?.primitives ?? []);
  const isSelected = ({ id }: Primitive) => selections.flat().some((each) => each.id === id);
  const stopped = services
    .filter(({ service, holders }) => service.isDisabled && holders.length === 0 && service.primitives.some(isSelected))
    .map(({ service }) => service.id);
  if (stopped.length > 0) lacks.push({ kind: 'stopped', resources: stopped });

  const isMissing = selections.some((selected) => selected.length === 0);
  if (isMissing && clustersOf(world).length > 0)
    lacks.push({ kind: 'unconfigured', ...(doEarlierServicesWork(observation) && { hasEarlier: true }) });

  // A group that has only its address left is no such service.
  const addresses = selections
    .flat()
    .flatMap(({ id, address }) => (address && declared.resources.includes(id) ? address : []));
  return { answers, lacks, pinged: [...declared.pinged, ...addresses] };
}
