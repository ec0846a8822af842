/** Chooses the rule that explains a mistake. */
import { reviewCluster } from '../../analysis/review';
import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { topicOf } from '../../lab/effects/fact';
import { asTranslated, inBoth } from '../../text/translated';
import type { World } from '../../world/world';
import { kindOf } from '../chain/history';
import { hasValue } from '../edits/tokens';
import { type Difference, differencesIn } from './difference';
import { lookAtDifference } from './look';
import { MECHANISMS } from './mechanisms';
import type { Words } from './mechanisms/mechanism';
import type { Mistake, Rule } from './rule';
import { type Entry, TABLE } from './table';

interface Match {
  readonly entry: Entry;
  readonly difference: Difference;
  readonly words: Words;
  /** How many characters of the key its wildcards have taken. */
  readonly vagueness: number;
}

type Fields = Readonly<Record<string, string | undefined>>;

const reportedIn = weakMemoize((world: World) => reviewCluster(world).findings.map(({ rule }): string => rule));

/** A review rule must report less once the finding is gone, or it is about something else. */
function isReported(review: string, { world, cured }: Mistake): boolean {
  const countIn = (each: World) => reportedIn(each).filter((rule) => rule === review).length;
  return countIn(world) > (cured === world ? 0 : countIn(cured));
}

function fits({ conditions, review }: Entry, fields: Fields, mistake: Mistake): boolean {
  const known = { ...mistake.line, seen: mistake.seen, ...fields };
  const isMatched = conditions.every(([field, pattern]) => pattern.test(entryOf(known, field) ?? ''));
  return isMatched && (review === undefined || isReported(review, mistake));
}

/**
 * Whether an option's meaning explains the finding: nothing else had to change, or the finding names the option.
 * That it names a volume or a service doesn't tell which of their properties is wrong.
 */
function isAbout(difference: Difference, { wanted: [first], isDecisive, seen = '' }: Mistake): boolean {
  const { key } = difference;
  const isFirst = first !== undefined && kindOf(first) === kindOf(difference);
  const isOption = /^(setting|sysctl|parameter|meta|property|default|op|firewall) /.test(key);
  const option = key.startsWith('firewall ') ? difference.name : (key.split(/[ /.]/).at(-1) ?? '');

  return (isFirst && Boolean(isDecisive)) || (isOption && hasValue(seen, option));
}

const rankOf = ({ entry: { when } }: Match) => (when ? [...MECHANISMS.keys()].indexOf(when) : MECHANISMS.size);

/** A mechanism goes before an option's meaning, and a narrow rule before a general one. */
const byPrecedence = (one: Match, other: Match) =>
  rankOf(one) - rankOf(other) ||
  one.vagueness - other.vagueness ||
  other.entry.conditions.length - one.entry.conditions.length;

function bestMatch(difference: Difference, mistake: Mistake): Match | undefined {
  const { key, has, wants, agent, name, resource } = difference;
  const common = { has, name, resource, option: key.split(/[ /]/).at(-1) as string };

  const matches = TABLE.flatMap((entry): Match[] => {
    const found = entry.key?.exec(key);
    if (!found || (entry.isDefinition && !isAbout(difference, mistake))) return [];
    if (!fits(entry, { has, wants, agent, cure: mistake.steps?.[0] }, mistake)) return [];

    const words = entry.when === undefined || MECHANISMS.get(entry.when)?.(difference, mistake);
    const vagueness = Object.values(found.groups ?? {}).join('').length;
    return words ? [{ entry, difference, words: words === true ? common : { ...common, ...words }, vagueness }] : [];
  });
  return matches.sort(byPrecedence)[0];
}

function ruleOfFacts(mistake: Mistake): Rule | undefined {
  const matches = differencesIn(mistake).flatMap((difference) => bestMatch(difference, mistake) ?? []);
  const [first] = matches;
  if (!first) return undefined;

  // Of a constraint that is taken away and the one that replaces it, either may show the mechanism.
  const alike = matches.filter(({ difference }) => topicOf(difference.key) === topicOf(first.difference.key));
  const { entry, difference, words } = alike.find((match) => match.entry.when) ?? first;
  const text = inBoth((language) =>
    entry.text[language].replace(/\{(\w+)\}/g, (mark, name) => asTranslated(entryOf(words, name) ?? mark)[language]),
  );
  return { text, chapter: entry.chapter, look: lookAtDifference(difference, mistake.world) };
}

function ruleOfCommand(mistake: Mistake): Rule | undefined {
  const entry = TABLE.find((each) => !each.key && fits(each, {}, mistake));
  return entry && { text: entry.text, chapter: entry.chapter };
}

/** Undefined if no rule's condition holds. */
export function ruleFor(mistake: Mistake): Rule | undefined {
  const ofFacts = ruleOfFacts(mistake);
  const ofLine = ruleOfCommand(mistake);
  if (ofLine) return { ...ofLine, look: ofFacts?.look };

  // Why a line was refused has nothing to do with what it would have set.
  return mistake.line?.error === undefined ? ofFacts : undefined;
}
