/** Writes demanded entries as goals. */
import { selectorIn } from '../../lab/grading/state';
import { joined } from '../../text/translated';
import type { Attempt } from '../chooser/attempt';
import { promptsFor } from '../script-text';
import type { ChosenGoal } from './goal-of';
import { sentencesFor } from './sentences';
import { type Demanded, meetsEntry } from './state-chooser';

/** The solution without the step `at`, or without one of its commands. */
export interface Omitted {
  readonly at: number;
  readonly attempt: Attempt;
}

export const ONLY_ONCE = {
  ko: '실습 중에 한 번만 이 상태가 되면 됩니다.',
  en: 'This only has to be so once during the lab.',
};

/** Entries of one name become one goal. */
function goalName({ subject, key, other }: Demanded): string {
  const [topic = '', name = ''] = key.split(' ');
  if (subject === 'cluster') return /^(property|default)$/.test(topic) ? 'cluster settings' : topic;
  if (!selectorIn(subject)) return /^(service|user|node|file|setting)$/.test(topic) ? `${topic} ${name}` : topic;
  if (other) return /^(after|order)$/.test(topic) ? 'order' : 'colocation';
  return /^(prefers|avoids|banned|score|rule)$/.test(topic) ? 'location' : 'resource settings';
}

function checkOf(entries: readonly Demanded[]) {
  // Only the first difference is reported, and a wrong owner explains more than a wrong mode.
  const ordered = entries.toSorted(
    (one, other) => Number(one.key.endsWith(' mode')) - Number(other.key.endsWith(' mode')),
  );
  const subjects = [...Map.groupBy(ordered, ({ subject }) => subject)].map(([subject, own]) => ({
    subject,
    wanted: Object.fromEntries(own.map(({ key, value }) => [key, value])),
  }));
  const state = [...Map.groupBy(subjects, ({ wanted }) => JSON.stringify(wanted)).values()].flatMap((alike) => {
    const names = alike.map(({ subject }) => subject);
    return (names.some(selectorIn) ? names : promptsFor(names.sort())).map((name) => [name, alike[0].wanted] as const);
  });
  return { state: Object.fromEntries(state) };
}

/** A check has one value for a key, so a second value, such as an upper bound, goes into another. */
function checksOf(entries: readonly Demanded[]) {
  const rankOf = (entry: Demanded) =>
    entries.filter(({ subject, key }) => subject === entry.subject && key === entry.key).indexOf(entry);
  return [...Map.groupBy(entries, rankOf).values()].map(checkOf);
}

export function stateGoals(demanded: readonly Demanded[], omissions: readonly Omitted[]): ChosenGoal[] {
  return [...Map.groupBy(demanded, (each) => `${each.kind} ${goalName(each)}`).values()].map((entries) => {
    const [{ kind }] = entries;
    const goal = {
      text: joined(...sentencesFor(entries), ...(kind === 'latched' ? [ONLY_ONCE] : [])),
      checks: checksOf(entries),
      ...(kind !== 'plain' && { [kind]: true }),
    };
    const step = kind === 'guard' ? Number.POSITIVE_INFINITY : Math.max(...entries.map((each) => each.step));
    const needs = omissions.flatMap(({ at, attempt }) =>
      entries.every((each) => meetsEntry(attempt, each)) ? [] : at,
    );
    return { name: goalName(entries[0]), goal, step, needs };
  });
}
