/** Chooses the rule that explains a mistake. */
import { entryOf } from '../../kernel/records';
import { topicOf } from '../../lab/effects/fact';
import { asTranslated, inBoth } from '../../text/translated';
import { type Difference, differencesIn } from './difference';
import { lookAtDifference } from './look';
import { MECHANISMS } from './mechanisms';
import type { Words } from './mechanisms/mechanism';
import type { Mistake, Rule } from './rule';
import { type Entry, TABLE } from './table';

/** The chapter about checking a configuration. */
const REVIEW_CHAPTER = 'checklist';

interface Match {
  readonly entry: Entry;
  readonly difference: Difference;
  readonly words: Words;
  /** How many characters of the key its wildcards have taken. */
  readonly vagueness: number;
}

type Fields = Readonly<Record<string, string | undefined>>;

const fits = ({ conditions }: Entry, fields: Fields) =>
  conditions.every(([field, pattern]) => pattern.test(entryOf(fields, field) ?? ''));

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
    if (!found || !fits(entry, { has, wants, agent, cure: mistake.steps?.[0], ...mistake.line })) return [];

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

function ruleOfCommand(fields: Fields): Rule | undefined {
  const entry = TABLE.find((each) => !each.key && fits(each, fields));
  return entry && { text: entry.text, chapter: entry.chapter };
}

/** A cleanup ends many cures, but is the reason only if nothing else is needed. */
function ruleOfCure(steps: readonly string[]): Rule | undefined {
  const main = steps.filter((step) => !/^pcs \S+ (cleanup|refresh)/.test(step));
  return (main.length > 0 ? main : steps).map((cure) => ruleOfCommand({ cure })).find(Boolean);
}

/** Undefined if no rule is known. */
export function ruleFor(mistake: Mistake): Rule | undefined {
  const { line, steps = [], failure } = mistake;
  const ofFacts = ruleOfFacts(mistake);
  const ofLine = ruleOfCommand({ ...line, seen: failure?.reason.en });
  if (ofLine) return { ...ofLine, look: ofFacts?.look };

  // The cure's commands tell what a missing step is for, but not what is wrong with a line.
  return (
    ofFacts ??
    ruleOfCure(mistake.origin === 'set' ? [] : steps) ??
    (failure?.rule && { text: failure.rule.reason, chapter: REVIEW_CHAPTER })
  );
}
