/** Tells lines whose wording is unknown by what any line shows: who wrote it, where, how gravely and how often. */

import { componentOf } from '../logs/components';
import { GRAVITY, gravityOf, isBadEnd, severityOf } from '../logs/gravity';
import type { LogLine } from '../logs/parse';
import { isUnnamed } from '../logs/writer';
import { componentMessages } from './component-messages';
import { lineMessages } from './line-messages';
import { type Quote, shortened } from './loose-ends';
import { type Statement, statement, type Words } from './statement';

export const QUOTED_MAX = 8;
/** An error is "just before" a bad end within this time. */
const JUST_BEFORE_MS = 30_000;

/** Lines are repeats if they differ only in process ids and counters. A small number may be that of a node or a link. */
const repeatKey = ({ node, daemon, text }: LogLine) => `${node} ${daemon} ${text.replace(/\b(?:0x\w+|\d{4,})\b/g, '')}`;

/** A failed exit or operation, and the earliest error just before it on its host. Only a host's first failure counts. */
export function endAndLead(lines: readonly LogLine[]): [end: LogLine, lead: LogLine] | null {
  const errors: LogLine[] = [];
  const ended = new Set<string>();
  for (const line of lines) {
    if (line.isUnstamped || ended.has(line.node) || gravityOf(line) < GRAVITY.trouble) continue;
    if (isBadEnd(line)) {
      const lead = errors.find(({ node, time }) => node === line.node && line.time - time <= JUST_BEFORE_MS);
      if (lead) return [line, lead];
      ended.add(line.node);
    } else errors.push(line);
  }
  return null;
}

/** Keeps the order of `lines`, with `pair` before them. */
export function quotedLines(
  lines: readonly LogLine[],
  quote: Quote,
  pair: ReturnType<typeof endAndLead> = null,
  max = QUOTED_MAX,
): Statement[] {
  const all = [...new Set([...(pair ?? []), ...lines])];
  const groups = [...Map.groupBy(all, repeatKey).values()];
  const describe = (same: (typeof groups)[number], { t, language }: Words) => {
    const [line] = same;
    const own = lineMessages[language];
    const component = componentOf(line.daemon);
    const daemon = line.isUnstamped ? '' : quote(line.daemon);
    const isFirst = all.find((each) => each.daemon === line.daemon && !each.isUnstamped) === line;
    const role = component && isFirst ? componentMessages[language][component] : '';
    const kind = own.severity[severityOf(line) ?? 'none'];
    const head = daemon ? own.logged(daemon, role, isUnnamed(line.node) ? '' : line.node, kind) : own.bare(kind);
    const words = `: "${shortened(quote(line.text))}"`;
    const count = same.every(({ text }) => text === line.text) ? t.times : own.similar;
    const sentence = `${head}${words}${same.length > 1 ? ` ${count(same.length)}` : ''}`;
    return line === pair?.[1] ? own.justBefore(sentence) : sentence;
  };
  const told = groups.slice(0, max).map((same) => ({
    ...statement((words) => describe(same, words), same),
    time: same[0].isUnstamped ? null : same[0].time || null,
  }));
  const rest = groups.slice(max).flat();
  if (rest.length === 0) return told;
  return [...told, statement(({ language }) => lineMessages[language].omitted(rest.length), rest)];
}
