/** Trouble below Pacemaker's resources: the token, the links, the quorum device, and daemons that die. */

import { between, indexAt, NEVER } from '../evidence/source';
import type { Fact, LogFacts } from '../logs/facts';
import type { CorosyncEvent, DaemonEvent } from './events';

/** Nodes log the same trouble within this time. */
const SAME_TROUBLE_WINDOW_MS = 5_000;
/** A token or link that is lost for good changes the membership within this time. */
const CONSENSUS_MS = 90_000;
/** corosync-qdevice keeps trying, and logs each failure within this time of the last. */
const RETRY_MS = 120_000;

/** A token or a link that goes with a node is part of that node's loss, and no event of its own. */
export function corosyncEvents(facts: LogFacts): CorosyncEvent[] {
  const events: CorosyncEvent[] = [];
  const tell = (
    { time, witness, source }: Fact,
    change: CorosyncEvent['change'],
    ms: number | null,
    link: CorosyncEvent['link'] = null,
  ) => {
    const same = events.findLast(
      (each) =>
        each.change === change &&
        ((change !== 'stalled' && change !== 'qdevice-lost') || each.node === witness) &&
        each.link?.number === link?.number &&
        (!link || [each.node, each.link?.peer].some((end) => end === witness || end === link.peer)),
    );
    if (same && time - same.time <= SAME_TROUBLE_WINDOW_MS) same.sources.push(source);
    else events.push({ kind: 'corosync', time, node: witness, change, ms, link, sources: [source] });
  };
  const after = <Kind extends Fact['kind']>({ time, witness }: Fact, kind: Kind, ms: number) =>
    between(facts.of(kind), time, time + ms).filter((each) => (each as Fact).witness === witness);
  for (const fact of facts.of('stall')) tell(fact, 'stalled', fact.ms);
  for (const fact of facts.of('token')) {
    const ring = after(fact, 'ring', CONSENSUS_MS)[0];
    // The timeout comes a third of the warning's time later, and the consensus after less than twice that.
    const isWarning =
      between(facts.of('token'), fact.time, fact.time + (fact.ms ?? 0)).some(({ isLost }) => isLost) ||
      // corosync.log may end before pacemaker.log does.
      after(fact, 'peer', 3 * (fact.ms ?? 0) + fact.source.blur).some(({ isMember }) => !isMember) ||
      (ring && ring.left.length > 0 && ring.time < fact.time + 3 * (fact.ms ?? 0));
    const goesOn =
      // Only a log that would have shown the timeout shows that the token came.
      facts.isWhole(fact.witness) &&
      (facts.coverage.get(fact.witness)?.to ?? 0) > fact.time + 2 * (fact.ms ?? 0) &&
      after(fact, 'boot', CONSENSUS_MS).length === 0;
    if (
      fact.isLost
        ? ring?.left.length === 0 && after(fact, 'start', ring.time - fact.time + SAME_TROUBLE_WINDOW_MS).length === 0
        : !isWarning && goesOn
    )
      tell(fact, fact.isLost ? 'token-lost' : 'token-late', fact.ms);
  }
  const linkKey = ({ witness, id, link }: Fact<'link'>) => `${witness} ${id} ${link}`;
  const recoveries = Map.groupBy(
    facts.of('link').filter(({ isUp }) => isUp),
    linkKey,
  );
  for (const fact of facts.of('link').filter(({ isUp }) => !isUp)) {
    const { id, link, time, witness } = fact;
    const peer = id && facts.nameOf(id);
    const ups = recoveries.get(linkKey(fact)) ?? [];
    const back = ups[indexAt(ups, time)];
    // A link that was back well before the node left had a trouble of its own.
    const until = Math.min(time + CONSENSUS_MS / 3, (back?.time ?? NEVER) + SAME_TROUBLE_WINDOW_MS);
    const left = between(facts.of('ring'), time - 2 * SAME_TROUBLE_WINDOW_MS, until).flatMap((ring) => ring.left);
    if (left.includes(id) || left.some((each) => facts.names.get(each) === witness)) continue;
    tell(fact, 'link-down', back ? back.time - time : null, { number: link, peer });
  }
  const tried = new Map<string, number>();
  for (const fact of facts.of('qdevice-lost')) {
    if (fact.time - (tried.get(fact.witness) ?? Number.NEGATIVE_INFINITY) > RETRY_MS) tell(fact, 'qdevice-lost', null);
    tried.set(fact.witness, fact.time);
  }
  return events;
}

/** When one daemon dies, others follow it. Only the first is told. */
export function daemonEvents(facts: LogFacts): DaemonEvent[] {
  const events: DaemonEvent[] = [];
  const rank = ({ daemon, how }: Fact<'daemon'>) =>
    daemon === 'corosync' ? 0 : /signal|killed|dumped/.test(how) ? 1 : 2;
  for (const fact of facts.of('daemon')) {
    const { time, witness: node } = fact;
    if (events.some((each) => each.node === node && time - each.time <= SAME_TROUBLE_WINDOW_MS)) continue;
    const [first = fact] = between(facts.of('daemon'), time, time + 1_000)
      .filter(({ witness }) => witness === node)
      .sort((a, b) => rank(a) - rank(b));
    events.push({ kind: 'daemon', time, node, daemon: first.daemon, how: first.how, sources: [first.source] });
  }
  return events;
}
