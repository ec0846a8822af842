import type { PublicView } from '../../../engine/views/view';
import type { Language } from '../../../text/translated';
import { groupByPartition, partitionCount, siteName } from '../../shared/state/cluster';
import { sitesWithoutQuorum, violationsOf } from '../../shared/state/health';
import { summarizeResources } from '../../shared/state/resource-summary';
import { type TopologyMessages, topologyMessages } from './messages';

export interface HeadlineText {
  /** `danger` is a safety violation, `bad` a failure that the cluster has not overcome. */
  readonly tone: 'danger' | 'bad' | 'warn' | 'good' | 'plain';
  readonly title: string;
  readonly detail: string;
}

/** The most important thing to know right now. It always says so if the judge finds a service down. */
export function headlineOf(view: PublicView, language: Language): HeadlineText {
  const messages = topologyMessages[language];
  const cluster = clusterHeadline(view, messages);
  const services = view.services.filter(({ isDisabled }) => !isDisabled);
  const loss = services.find((service) => service.loss)?.loss;
  const down = services.filter(({ problem }) => problem);
  const outage = down.length > 0 ? messages.headline.outage(down.map(({ id }) => id)) : '';
  const withOutage = (detail: string) => [outage, detail].filter(Boolean).join(' · ');
  if (cluster.tone === 'danger') return { ...cluster, detail: withOutage(cluster.detail) };
  if (loss) return { tone: 'danger', title: messages.headline.dataLost, detail: withOutage(loss[language]) };
  if (down.length === 0) return cluster;
  if (cluster.tone === 'bad' || cluster.tone === 'plain') return { ...cluster, detail: withOutage(cluster.detail) };
  // A service that is still being built has had no outage.
  const tone = down.some(({ downSince }) => downSince !== null) ? 'bad' : 'warn';
  return { tone, title: outage, detail: down[0]?.problem?.[language] || cluster.detail };
}

function clusterHeadline(view: PublicView, { headline: t, resource: counts }: TopologyMessages): HeadlineText {
  const violations = violationsOf(view);
  const [worst] = violations;
  if (worst) {
    const title = violations.some(({ isSplitBrain }) => isSplitBrain) ? t.splitBrain : t.danger;
    const same = violations.filter(({ kind }) => kind === worst.kind).map(({ what }) => what);
    return { tone: 'danger', title, detail: t.violation[worst.kind](same, worst.machines) };
  }
  const machines = Object.values(view.machines);
  const resources = Object.values(view.resources);
  const { partitions } = groupByPartition(view);
  const nodes = machines.filter(({ site, cluster }) => site ?? cluster);
  if (partitions.length === 0) return { tone: 'plain', title: nodes.length > 0 ? t.stopped : t.noCluster, detail: '' };

  const unsafe = machines.find(({ fence, state }) => state === 'unclean' || (fence && fence.state !== 'done'));
  if (unsafe) {
    const title = (unsafe.fence?.state === 'pending' ? t.fencing : t.notFenced)(unsafe.name);
    return { tone: 'bad', title, detail: t.waitsForFencing };
  }
  const { running, total, failed, instances } = summarizeResources(view);
  // The line is short, and the drawing lists disabled resources.
  const count = total > 0 ? counts.running({ ...instances, disabled: 0 }) : '';
  if (sitesWithoutQuorum(view).length > 0) return { tone: 'bad', title: t.noQuorum, detail: count };
  // The others still list a node that has died until the token times out.
  const silent = nodes.find(
    ({ name, cluster }) => !cluster && partitions.some(({ belief }) => belief.members.includes(name)),
  );
  if (silent) return { tone: 'bad', title: t.down(silent.name), detail: t.unnoticed };
  const broken = resources.find(
    ({ kind, idle, places }) =>
      kind !== 'group' &&
      [idle, ...places.map(({ state }) => state)].some((state) => state === 'failed' || state === 'blocked'),
  );
  if (broken) return { tone: 'bad', title: t.failed(broken.id), detail: count };

  const remotes = view.sites.flatMap((site) => site.remotes);
  const all = nodes.length + remotes.length;
  const online =
    nodes.filter(({ cluster, state }) => cluster?.quorate && state !== 'joining').length +
    remotes.filter(({ state }) => state !== 'offline' && state !== 'unclean').length;
  const summary = [t.online(online, all), count].filter(Boolean).join(' · ');
  const moved = resources.find(({ movedFrom }) => movedFrom);
  const fenced = machines.find(({ fence }) => fence);
  const story = [
    fenced && t.fenced(fenced.name),
    moved && t.failedOver(moved.id.replace(/@.*/, ''), moved.places[0]?.machine ?? ''),
    !fenced && !moved && partitionCount(partitions) > 0 && t.partitioned,
  ].filter(Boolean);
  if (story.length > 0) return { tone: 'warn', title: story.join(' · '), detail: summary };
  const isWell = online === all && running === total && failed === 0;
  const unanswered = view.clients.find(({ servedBy }) => servedBy === null);
  const stale = machines.flatMap(({ drbd = [] }) => drbd).find(({ peers, sync }) => sync || peers.length === 0);
  // What the cluster's own status doesn't show.
  const flaw =
    (unanswered && t.unanswered(unanswered.address)) ??
    (stale && t.notInSync(stale.name)) ??
    (machines.some(({ qdevice }) => qdevice?.state === 'disconnected') ? t.noQdevice : undefined);
  if (isWell && flaw) return { tone: 'warn', title: flaw, detail: summary };
  const [holder] = view.sites.flatMap(({ site, tickets }) =>
    tickets.flatMap(({ name, isGranted }) => (isGranted ? t.holder(siteName(site), name) : [])),
  );
  return { tone: isWell ? 'good' : 'warn', title: holder ?? (isWell ? t.healthy : t.degraded), detail: summary };
}
