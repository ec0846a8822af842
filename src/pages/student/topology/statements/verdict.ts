/** What is said of a cluster with which nothing is known to be wrong. It claims only what was checked. */
import type { Issue } from '../../../../analysis/health/state';
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import { scoreOf } from '../../../../lab/grading/score';
import type { ResourceView } from '../../../../views/cluster-view';
import { FIRST_LAB } from '../../first-lab';
import { isInDanger } from '../scene/stores';
import type { Headline, Statement } from './statement';

/** Whether clients are known to be served. What is disabled isn't tried, and may be what they came for. */
export function isServing({ health, resources, serviceCheck }: PublicView): boolean {
  const isDoubtful = ({ kind, subject = '' }: Issue) =>
    kind === 'unanswered' ||
    kind === 'read-only' ||
    (kind === 'disabled' && !entryOf(resources, subject)?.isFenceDevice);

  return serviceCheck.isAnswered && health.down.length === 0 && !health.issues.some(isDoubtful);
}

/** A lab that was passed without fencing doesn't use it, so its absence is a fact to state and no warning. */
export const isUnfencedByDesign = ({ lab, health }: PublicView): boolean =>
  lab !== null &&
  !lab.isDrill &&
  health.issues.length > 0 &&
  health.issues.every(({ kind }) => kind === 'fencing-off') &&
  scoreOf(lab.goals, lab.verdicts, lab.trials, lab.exam, lab.passMark).passed;

const lacksOnlyFencing = ({ health, sites }: PublicView) =>
  sites.length === 1 && health.issues.every(({ kind }) => kind === 'unfenceable' || kind === 'fencing-off');

const isFirstService = (view: PublicView) => view.labId === FIRST_LAB && lacksOnlyFencing(view) && isServing(view);

/** Fencing is no concern in a lab that does without it, nor in the one that comes before it is taught. */
export const isFencingBesideThePoint = (view: PublicView): boolean => isUnfencedByDesign(view) || isFirstService(view);

/** A cluster that has no resources yet. */
export function formed(view: PublicView): Statement[] {
  const nodes = Object.values(view.machines).filter(({ state }) => state === 'member').length;
  const isEmpty = lacksOnlyFencing(view) && Object.keys(view.resources).length === 0 && nodes > 0;
  return isEmpty ? [{ kind: 'formed', tone: 'plain', subject: [], nodes }] : [];
}

export function nodeCounts({ machines, sites }: PublicView): { online: number; total: number } {
  const nodes = Object.values(machines).filter(({ site, cluster }) => site ?? cluster);
  const remotes = sites.flatMap((site) => site.remotes);
  const online =
    nodes.filter(({ cluster, state }) => cluster?.quorate && state !== 'joining').length +
    remotes.filter(({ state }) => state !== 'offline' && state !== 'unclean').length;

  return { online, total: nodes.length + remotes.length };
}

const isStarted = ({ places, instances }: ResourceView) =>
  places.length > 0 &&
  places.every(({ state }) => state === 'started' || state === 'promoted' || state === 'unpromoted') &&
  places.reduce((sum, place) => sum + place.instances, 0) >= instances;

/** Harm or risk that *Details* shows, although the judge finds the services in order. */
const isDataInDoubt = (view: PublicView): boolean =>
  view.disks.some((disk) => isInDanger(view, disk)) ||
  Boolean(view.orders?.costs.atRisk) ||
  view.storage.localExports !== undefined ||
  view.roles.copies.some(({ stranded }) => stranded);

export function verdict(view: PublicView): Headline {
  const { health, clients, resources } = view;
  const [client] = clients;
  const answer = client?.servedBy ? { subject: [client.address], machine: client.servedBy } : undefined;
  const plain = { tone: 'plain', subject: [] } as const;
  const isAnswered = isServing(view);

  // Its customers have tried more than the judge's client, which only reads.
  const servers = view.orders?.shop?.servers ?? [];
  if (servers.length > 0) return { kind: 'shop-open', tone: 'good', subject: servers };
  if (view.awaitsCustomers) return { kind: 'checking', ...plain };

  if (health.state === 'no-cluster') {
    // A drill hides its clients.
    if (!answer) return isAnswered ? { kind: 'answers', ...plain, isFinal: false } : { kind: 'no-cluster', ...plain };
    return isAnswered ? { kind: 'serves', tone: 'good', ...answer } : { kind: 'pings', tone: 'plain', ...answer };
  }

  if (clients.some(({ isUnverified }) => isUnverified)) return { kind: 'unverified', tone: 'warn', subject: [] };
  // Trying a large cluster's failovers takes long. Once the cluster is read, what is known without them is said meanwhile.
  if (health.state === 'checking' && view.sites.length === 0) return { kind: 'checking', ...plain };

  if (isAnswered) {
    const tone = view.orders?.costs.lost ? 'plain' : 'good';
    if (answer && isFirstService(view)) return { kind: 'serves', tone, ...answer };
    if (isUnfencedByDesign(view)) return { kind: 'serving', tone, subject: [] };
    if (health.state === 'healthy' && !isDataInDoubt(view)) return { kind: 'healthy', tone, subject: [] };

    return { kind: 'answers', ...plain, isFinal: health.state === 'unknown' };
  }
  if (answer && client?.port === null) return { kind: 'pings', tone: 'plain', ...answer };

  const all = Object.values(resources);
  const areAllStarted = all.some(({ isFenceDevice }) => !isFenceDevice) && all.every(isStarted);
  return { kind: 'online', ...plain, nodes: nodeCounts(view).online, areAllStarted };
}
