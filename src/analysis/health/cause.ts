/** Why a cluster is not healthy. It asks the diagnosis that also answers hints, Why and failed trials. */
import { entryOf } from '../../kernel/records';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Cause, CauseKind, Symptom } from '../diagnosis/index';
import type { Observation } from '../judge/observe';
import { refusedDirectory } from '../judge/refused-writes';
import { symptomText } from '../stress/messages';
import type { Health, Issue } from './state';
import type { FailedTakeover } from './takeovers';

/** Each question may take several experiments. */
const QUESTIONS_MAX = 4;

/** The picture shows these by itself, and they hide why the remaining nodes don't step in. */
const EVIDENT: readonly CauseKind[] = ['standby', 'colocated', 'ticket', 'no-quorum', 'cluster-stopped'];

function symptomsOf({ kind, subject, node }: Issue): Symptom[] {
  if (node && (kind === 'unclean' || kind === 'unfenceable')) return [{ kind: 'fencing', node }];
  if (node && kind === 'path-down') return [{ kind: 'session', node }];
  const isOfResource = kind === 'failed' || kind === 'barred' || kind === 'stopped' || kind === 'no-takeover';
  return subject && isOfResource ? [{ kind: 'resource', resource: subject, node }] : [];
}

/** What clients can't get from an address that some node has. */
const clientSymptoms = ({ addresses }: Observation): Symptom[] =>
  addresses
    .flatMap(({ answers, holders }) => (holders.length > 0 ? answers : []))
    .flatMap(({ client: from, problem }): Symptom[] => {
      if (problem?.kind === 'http-error') return [{ kind: 'request', from, url: problem.url }];
      if (problem?.kind !== 'no-answer') return [];
      return [{ kind: 'connection', from, host: problem.address, port: problem.port ?? undefined }];
    });

const refusalSymptoms = ({ world, services }: Observation): Symptom[] =>
  services.flatMap(({ service, holders }) =>
    holders.flatMap((node): Symptom[] => {
      const machine = entryOf(world.machines, node);
      return machine && refusedDirectory(world, machine, service) ? [{ kind: 'reservation', node }] : [];
    }),
  );

/** That a device is unavailable says little without the cause that follows it. */
const textOf = (first: Cause, next?: Cause): Translated =>
  next && first.kind === 'device-unavailable' ? joined(first.text, next.text) : first.text;

/** The cause of the most telling issue that has a known one, or else what a failed takeover showed. */
export async function causeOf(
  world: World,
  observation: Observation,
  issues: readonly Issue[],
  [takeover]: readonly FailedTakeover[],
): Promise<Pick<Health, 'cause' | 'isCauseLatent'>> {
  const has = (kind: Issue['kind'], node?: string) => issues.some((each) => each.kind === kind && each.node === node);
  if (has('no-quorum')) return {};

  // Nothing is expected to run on a node that is away.
  const open = issues.filter(({ kind, node }) => kind === 'unclean' || !(has('offline', node) || has('standby', node)));
  // What a client lacks now comes before what a later fault would need.
  const isLatent = ({ kind }: Issue) => kind === 'unfenceable' || kind === 'no-takeover';
  const isOfOutage = ({ kind, subject }: Issue) =>
    kind === 'unclean' ||
    observation.services.some(
      ({ isUp, service }) => !isUp && [service, ...service.primitives].some(({ id }) => id === subject),
    );
  const present = open.filter((issue) => !isLatent(issue));
  const latent = open.filter(isLatent).flatMap(symptomsOf);
  const symptoms = [
    ...present.toSorted((a, b) => Number(isOfOutage(b)) - Number(isOfOutage(a))).flatMap(symptomsOf),
    ...refusalSymptoms(observation),
    ...clientSymptoms(observation),
    ...latent,
  ];
  // Everything else waits for an unclean node's fencing.
  for (const symptom of symptoms.slice(0, open.some(({ kind }) => kind === 'unclean') ? 1 : QUESTIONS_MAX)) {
    // A healthy cluster needn't download it.
    const { diagnose } = await import('../diagnosis/index');
    const [first, next] = (await diagnose(world, symptom)).filter(({ kind }) => !EVIDENT.includes(kind));
    if (first) return { cause: textOf(first, next), ...(latent.includes(symptom) && { isCauseLatent: true }) };
  }

  const seen = takeover?.symptoms[0];
  if (!takeover || !seen || seen.kind === 'rule') return {};
  const { service, machine } = takeover;
  const tried = {
    ko: `복사본에서 ${service} 서비스를 ${machine} 노드로 옮긴 결과:`,
    en: `In a copy, with ${service} moved to ${machine}:`,
  };
  return { cause: joined(tried, symptomText(seen)), isCauseLatent: true };
}
