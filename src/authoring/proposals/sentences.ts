/** Words the entries of a goal. */

import { statementOf } from '../../lab/effects';
import { isOfCluster } from '../../lab/effects/fact';
import { RELATION } from '../../lab/grading/state/resource';
import type { Translated } from '../../text/translated';
import { EXPIRY } from './bans';
import { purposeOf } from './purposes';
import type { Change } from './state-changes';

const AT_BOOT = / (permanent|at boot)$/;
/** A thing exists 에 a place, while something happens 에서 it. */
const EXISTENCE = /[이가] [있없]습니다|설치되어/;

function clauseOf({ key, value, label, other, range }: Change): Translated {
  const named = other ? `${RELATION.exec(key)?.[1]} ${other}` : key.replace(/^(setting \S+ )\*\//, '$1');
  if (range)
    return {
      ko: statementOf(named, `${range.from}~${range.to}`, label).ko,
      en: statementOf(named, `${range.from} to ${range.to}`, label).en,
    };

  const [, sign, bound] = /^([<>]) (.+)/.exec(String(value)) ?? [];
  if (sign && other)
    return sign === '<'
      ? {
          ko: `${label} 리소스는 ${other} 리소스와 되도록 다른 노드에서 실행되고, 남은 노드가 없으면 함께 실행됩니다`,
          en: `${label} keeps away from ${other}, but may share its node if no other is left`,
        }
      : {
          ko: `${label} 리소스는 ${other} 리소스와 되도록 같은 노드에서 실행되지만, 따로 실행될 수도 있습니다`,
          en: `${label} prefers the node of ${other}, but can run without it`,
        };

  if (!sign) return statementOf(named, value, label);

  const amount = /(timeout|interval)$/.test(key) ? `${bound}s` : bound;
  const { ko, en } =
    sign === '<'
      ? { ko: `${amount} 미만`, en: `less than ${amount}` }
      : { ko: `${amount} 초과`, en: `more than ${amount}` };
  return { ko: statementOf(named, ko, label).ko, en: statementOf(named, en, label).en };
}

const listed = (names: readonly string[]) => new Intl.ListFormat('en-GB').format(names);

/** One clause for all the resources that are kept with the same one. */
function togetherness({ key, value, other }: Change, all: readonly Change[]): Translated | undefined {
  if (!key.startsWith('with ') || value !== true || !other) return undefined;

  const names = [other, ...all.flatMap((each) => (each.key === key && each.value === true ? each.label : []))];
  return {
    ko: `${names.join(', ')} 리소스가 항상 같은 노드에서 실행됩니다`,
    en: `${listed(names)} always run on the same node`,
  };
}

/** A file that has a text or an owner exists, and a ban lasts. */
function goesWithoutSaying({ subject, key, value }: Change, all: readonly Change[]): boolean {
  const has = (prefix: string) => all.some((each) => each.subject === subject && each.key.startsWith(prefix));
  return key === EXPIRY ? !value && has('banned from ') : /^file \S+$/.test(key) && has(`${key} `);
}

export function sentencesFor(changes: readonly Change[]): Translated[] {
  const twinsOf = ({ subject, key, value }: Change) =>
    changes.filter(
      (each) =>
        each.subject === subject &&
        each.key.replace(AT_BOOT, '') === key.replace(AT_BOOT, '') &&
        !each.value === !value,
    );

  const clauses = changes.flatMap((change) => {
    const isLasting = twinsOf(change).some(({ key }) => key !== change.key);
    if ((isLasting && AT_BOOT.test(change.key)) || goesWithoutSaying(change, changes)) return [];

    const { ko, en } = togetherness(change, changes) ?? purposeOf(change) ?? clauseOf(change);
    const machine = isOfCluster(change.subject) ? '' : change.subject;
    return isLasting
      ? { machine, ko: `지금도 재부팅 후에도 ${ko}`, en: `${en}, also after a reboot` }
      : { machine, ko, en };
  });

  let previous = '';
  return [...Map.groupBy(clauses, ({ en }) => en).values()].map((alike) => {
    const [{ ko, en }] = alike;
    const machines = [...new Set(alike.map(({ machine }) => machine))];
    const isSaid = machines.join() === previous || machines.join() === '';
    previous = machines.join();
    if (isSaid) return { ko: `${ko}.`, en: `${en.replace(/^the/, 'The')}.` };
    return {
      ko: `${machines.join(', ')}${EXISTENCE.test(ko) ? '에' : '에서'} ${ko}.`,
      en: `On ${listed(machines)}, ${en}.`,
    };
  });
}
