/** Statements about what clients don't get. */
import type { PublicView } from '../../../../engine/view';
import type { ServiceView } from '../../../../views/cluster-view';
import type { Lack } from '../../../../views/service-check-view';
import { plainId } from '../chips';
import { endpointText } from '../client-text';
import type { Statement } from './statement';

/** Whether `pcs status` shows all of a service as started, on nodes that are members. */
function isReportedStarted({ resources, machines }: PublicView, { id }: ServiceView): boolean {
  const all = Object.values(resources).filter((each) => plainId(each.id) === id || each.parent === id);
  const isMember = (name: string) =>
    Object.values(machines).some((each) => each.name === name && each.cluster?.quorate);

  return (
    all.length > 0 &&
    all.every(
      ({ places }) =>
        places.length > 0 && places.every(({ state, machine }) => state === 'started' && isMember(machine)),
    )
  );
}

/** A server without its disk, or with a wrong page, still answers. Calling it down would contradict `curl`. */
function outageOf(view: PublicView, service: ServiceView): Statement {
  // A service that is still being built has had no outage.
  const tone = service.downSince === null ? 'warn' : 'bad';
  const facts = { tone, subject: [service.id], problem: service.problem ?? undefined } as const;
  if (service.lacksStorage) return { kind: 'storage-lost', ...facts };
  if (service.awaitsLocks) return { kind: 'awaits-locks', ...facts };

  const { request } = service;
  if (request?.isAnswered) return { kind: 'wrong-answer', ...facts, subject: [endpointText(request)] };
  if (!isReportedStarted(view, service)) return { kind: 'outage', ...facts };
  if (!request) return { kind: 'unusable', ...facts };

  return { kind: 'unanswered', ...facts, subject: [endpointText(request)], isStarted: true };
}

const BY_SERVICE: readonly Statement['kind'][] = ['outage', 'unusable', 'storage-lost', 'awaits-locks'];

/** The services that are meant to run, and fail their clients. Those that fail alike share a statement. */
export function outages(view: PublicView): Statement[] {
  const { health, services, clients } = view;
  // keepalived serves an address without Pacemaker, and then only its client can tell how things stand.
  if (health.state === 'no-cluster' && clients.length > 0)
    return clients.flatMap(({ address, problem }): Statement[] =>
      problem && view.serviceCheck.lacks.length === 0
        ? [{ kind: 'outage', tone: 'bad', subject: [address], problem: problem.text }]
        : [],
    );

  const all = services.filter(({ id }) => health.down.includes(id)).map((service) => outageOf(view, service));
  const merged = BY_SERVICE.flatMap((kind): Statement[] => {
    const alike = all.filter((each) => each.kind === kind);
    const [first] = alike;
    const tone = alike.some((each) => each.tone === 'bad') ? 'bad' : 'warn';
    return first ? [{ ...first, tone, subject: alike.flatMap(({ subject }) => subject) }] : [];
  });
  return [...merged, ...all.filter(({ kind }) => !BY_SERVICE.includes(kind))];
}

/** What the lab's own service lacks, although the judge misses nothing. */
export function lackOf(lack: Lack): Statement {
  if (lack.kind === 'unconfigured') return { ...lack, tone: 'plain', subject: [] };
  if (lack.kind === 'stopped') return { kind: 'service-stopped', tone: 'warn', subject: lack.resources };

  const { endpoint, problem, isStarted, isConfigured } = lack;
  const facts = { subject: endpoint ? [endpointText(endpoint)] : [], problem };
  if (lack.kind === 'wrong-answer') return { kind: 'wrong-answer', tone: 'warn', ...facts };

  return { kind: 'unanswered', tone: isStarted ? 'bad' : isConfigured ? 'warn' : 'plain', ...facts, isStarted };
}
