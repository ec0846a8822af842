/** Treats logs as people do before they ask for help. */

import { drawn } from '../../src/drills/site';
import type { Generated } from './generate';

interface Excerpt {
  readonly path: string;
  readonly rows: readonly string[];
}

type Pick = <Item>(list: readonly Item[]) => Item;
type Damage = (logs: readonly Excerpt[], pick: Pick) => Excerpt[];

const eachLog = (logs: readonly Excerpt[], change: (rows: readonly string[]) => string[]) =>
  logs.map(({ path, rows }) => ({ path, rows: change(rows) }));
const grep = (logs: readonly Excerpt[], pattern: RegExp) =>
  eachLog(logs, (rows) => rows.filter((row) => pattern.test(row)));
const nodeOf = ({ path }: Excerpt) => path.split('/')[1] ?? '';
const FRACTIONS = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];
const WORDS = [
  'fenc|stonith',
  'error|fail',
  'Result of',
  'corosync',
  'schedulerd',
  'controld',
  'start',
  'stop',
  'monitor',
  'transition',
  'quorum',
];

/** These take lines away. */
const LOSSES: Readonly<Record<string, Damage>> = {
  'one node': (logs, pick) => {
    const node = nodeOf(pick(logs));
    return logs.filter((log) => nodeOf(log) === node);
  },
  'warnings only': (logs) => grep(logs, /warning|error|crit/i),
  'one word': (logs, pick) => grep(logs, new RegExp(pick(WORDS), 'i')),
  'one name': (logs, pick) => {
    const resources = logs.flatMap(({ rows }) => rows.flatMap((row) => /operation for ([\w-]+) /.exec(row)?.[1] ?? []));
    return grep(logs, new RegExp(pick([...new Set([...resources, ...logs.map(nodeOf)])])));
  },
  'no beginning': (logs, pick) => eachLog(logs, (rows) => rows.slice(Math.floor(rows.length * pick(FRACTIONS)))),
  'no end': (logs, pick) => eachLog(logs, (rows) => rows.slice(0, Math.ceil(rows.length * pick(FRACTIONS)))),
};

const wrapped = (logs: readonly Excerpt[], piece: RegExp) =>
  eachLog(logs, (rows) => rows.flatMap((row) => row.match(piece) ?? []));
const mailed: Damage = (logs) => wrapped(logs, /\S(?:.{0,74}\S)?(?=\s|$)|\S+/g);

/** These change how the lines look. */
const disguises = (year: number): Readonly<Record<string, Damage>> => ({
  'as it is': (logs) => [...logs],
  'wrapped by a terminal': (logs, pick) => wrapped(logs, new RegExp(`.{1,${pick([80, 100, 132])}}`, 'g')),
  'wrapped by a mail': mailed,
  quoted: (logs, pick) => eachLog(mailed(logs, pick), (rows) => rows.map((row) => `> > ${row}`)),
  'without hosts': (logs) =>
    eachLog(logs, (rows) => rows.map((row) => row.replace(/^(\w+ +\d+ [\d:.]+ (?:\[\d+\] )?)\S+ /, '$1'))),
  'two time formats': (logs) =>
    eachLog(logs, (rows) =>
      rows.map((row, at) =>
        at < rows.length / 2
          ? row
          : row.replace(/^(\w+ +\d+) (?=\d\d:)/, (_, day) => new Date(`${day} ${year} UTC`).toISOString().slice(0, 11)),
      ),
    ),
});

/** One kind of log, with one or two losses and one disguise. Each `round` draws others. */
export function damaged(
  { seed, files, to }: { seed: number; files: Generated['files']; to: number },
  round: number,
): { how: string; files: Generated['files'] } {
  let draws = 0;
  const pick: Pick = (list) => list[drawn(seed, `damage ${round} ${draws++}`) % list.length] as (typeof list)[number];
  const isJournal = pick([true, true, false]) || files.every(({ path }) => path.endsWith('journal.log'));
  let logs: Excerpt[] = files
    .filter(({ path, isLog }) => isLog && path.endsWith('journal.log') === isJournal)
    .map(({ path, content }) => ({ path, rows: content.trimEnd().split('\n') }));
  const steps = [...pick([[LOSSES], [LOSSES, LOSSES]]), disguises(new Date(to).getUTCFullYear())].map((all) =>
    pick(Object.entries(all)),
  );
  for (const [, damage] of steps) if (logs.length > 0) logs = damage(logs, pick).filter(({ rows }) => rows.length > 0);
  return {
    how: steps.map(([name]) => name).join(', '),
    files: logs.map(({ path, rows }) => ({ path, content: `${rows.join('\n')}\n`, isLog: true })),
  };
}
