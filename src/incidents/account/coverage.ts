/** Says what the logs cover and what they lack, before anything is concluded from them. */

import type { Notice } from '../problems';
import type { Reading } from '../reading';
import { clockFor, clockText, dateText } from '../time-text';
import { statement } from './statement';

/** How much before and after the given lines is worth fetching. */
const MARGIN_MS = 600_000;

/** None for a report that has its inputs and lacks no log. */
export function coverageNotices({ facts, merged: { zone, notices }, replayed }: Reading): Notice[] {
  const logs = [...facts.coverage].sort(([a], [b]) => (a < b ? -1 : 1));
  const unlogged = facts.nodes.filter((node) => !facts.coverage.has(node));
  const isAnyWhole = logs.some(([, { isWhole }]) => isWhole);
  if (logs.length === 0 || (replayed.steps.length > 0 && unlogged.length === 0 && isAnyWhole)) return [];
  const from = logs.reduce((first, [, log]) => Math.min(first, log.from), Number.POSITIVE_INFINITY);
  const to = logs.reduce((last, [, log]) => Math.max(last, log.to), Number.NEGATIVE_INFINITY);
  const clock = clockFor([...new Set([dateText(from, zone), dateText(to, zone)])], zone);
  const daemons = [...new Set(logs.flatMap(([, log]) => [...log.daemons]))].map((name) =>
    name.replace(/^pacemaker-|\(.*/, ''),
  );
  const partial = logs.filter(([, { isWhole }]) => !isWhole).map(([node]) => node);
  const isYearGuessed = notices.some(({ kind }) => kind === 'year-unknown');
  const date = (time: number) => (isYearGuessed ? dateText(time, zone).replace(/^\d+/, 'YYYY') : dateText(time, zone));
  const stamp = (time: number) => `'${date(time)} ${clockText(time, zone)}'`;
  const [since, until] = [stamp(from - MARGIN_MS), stamp(to + MARGIN_MS)];
  const { text } = statement(({ t: { coverage: t }, list, nodes }) =>
    [
      t.spans(
        list(
          logs.map(([node, log]) => `${nodes([node])} (${[...new Set([clock(log.from), clock(log.to)])].join('–')})`),
        ),
        list([...new Set(daemons)].map((name) => name || t.unnamed).sort()),
      ),
      logs.every(([, { hasNotices }]) => !hasNotices)
        ? t.onlyWarnings
        : partial.length > 0 && t.partial(nodes(partial)),
      !daemons.some((name) => name === 'schedulerd' || name === 'pengine') && t.noScheduler,
      !daemons.includes('corosync') && t.noCorosync,
      t.fetch(`journalctl -o short-iso-precise --since ${since} --until ${until}`, nodes(unlogged)),
      isYearGuessed && t.year,
    ]
      .filter(Boolean)
      .join(' '),
  );
  return [{ kind: 'coverage', text }];
}
