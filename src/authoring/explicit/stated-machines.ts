/**
 * Tells the machines that a text states from those that were guessed. It knows only the plainest ways to state them, on purpose:
 * whatever else speaks of machines counts as a guess.
 */
import { sentencesIn, unique } from '../patterns';
import type { ExerciseStep, ExplicitExercise, Reading } from './model';
import { type PlanItem, planOf } from './plan';

/** Whether some words state just the machines of a reading. */
type Statement = (reading: Reading) => boolean;

interface Site {
  readonly nodes: readonly string[];
  readonly names: readonly string[];
}

const NOUN = '(?:(?:cluster )?(?:node|server|machine|host)s?|노드|서버)';
const ALL = new RegExp(
  String.raw`\b(?:all|both|each|every)(?: of)?(?: the)?(?: two| three| four)? ${NOUN}|\bon (?:(?:both|all|each)(?! \w)|the cluster nodes)|(?<![가-힣])(?:모든|각|양쪽|양|두|세) ?${NOUN}(?: 모두)?`,
  'gi',
);
const ANY = new RegExp(
  String.raw`\b(?:one|any|either)(?: one)?(?: of the)? ${NOUN}|(?<![가-힣])(?:한|아무) ${NOUN}`,
  'gi',
);
const ROLE = /\b(?:active|standby) node\b|(?:액티브|활성|대기) 노드/gi;
const OTHERS = /\b(?:other|remaining)(?: two)? nodes?\b|(?:나머지|다른) 노드/gi;
const SPEAKS_OF_MACHINES =
  /\b(?:(?:node|server|machine|host|member|box|side|peer)e?s?|ones|both|others?|rest|except|not on|(?:every|else)?where(?:ver)?)\b|노드|서버|호기|양쪽|나머지|제외|곳/i;
const REPEATS = /\b(?:repeat|do the same)\b|반복|똑같이/i;
const DIFFERS = /\b(?:but|with|using|chang\w+|instead|steps?)\b|다만|단,|바꾸|바꿔|단계/i;
const NUMBERED = /^\d+[.)] /;

const areSame = (one: readonly string[], other: readonly string[]) =>
  one.length === other.length && one.every((each) => other.includes(each));

function countIn(phrase: string): number | undefined {
  if (/\b(both|two)\b|^[두양]|other node$/i.test(phrase)) return 2;
  return /\bthree\b|^세/i.test(phrase) ? 3 : undefined;
}

/** Commands in a sentence name machines for other reasons. */
const wordsIn = (text: string) =>
  text.replace(/`([^`]*)`/g, (_, code: string) => (/[\s/]/.test(code) ? '' : code)).replace(/\s*\n\s*/g, ' ');

function namesIn(words: string, { names }: Site): { named: string[]; rest: string } {
  const pattern = new RegExp(
    String.raw`(?:${NOUN} )?(?<![\w-])(${names.map(RegExp.escape).join('|')})(?![\w-])(?: ${NOUN})?`,
    'gi',
  );
  const named = [...words.matchAll(pattern)].map(([, name = '']) => name.toLowerCase());
  return { named: unique(named), rest: words.replace(pattern, ' ') };
}

/** Undefined if the sentence doesn't speak of machines. */
function statementOf(sentence: string, site: Site): Statement | undefined {
  const { nodes, names } = site;
  const { named, rest } = namesIn(sentence, site);
  const [all] = rest.match(ALL) ?? [];
  const isAny = rest.match(ANY) !== null;
  const isRole = rest.match(ROLE) !== null;

  const kinds = [named.length > 0, all !== undefined, isAny, isRole].filter(Boolean).length;
  const isUnclear = SPEAKS_OF_MACHINES.test(rest.replace(ALL, '').replace(ANY, '').replace(ROLE, ''));
  if (isUnclear || kinds > 1) return () => false;

  if (all !== undefined) {
    const meant = /node|노드/i.test(all) ? nodes : names;
    return ({ machines }) => areSame(machines, meant) && (countIn(all) ?? meant.length) === meant.length;
  }
  if (isAny) return ({ machines }) => machines.length === 1;
  if (isRole) return ({ node }) => node !== undefined && node !== 'any';
  return named.length > 0 ? ({ machines }) => areSame(machines, named) : undefined;
}

const statementIn = (text: string, site: Site) =>
  sentencesIn(wordsIn(text))
    .map((sentence) => statementOf(sentence, site))
    .findLast(Boolean);

function siteOf({ settings, steps }: ExplicitExercise): Site {
  const nodes = settings.nodes ?? [];
  const described = Array.isArray(settings.site?.machines)
    ? settings.site.machines.map(({ name }) => String(name))
    : [];
  return { nodes, names: unique([...nodes, ...described, ...steps.flatMap(({ reading }) => reading.machines)]) };
}

/** Whether a paragraph has the steps before it repeated on the other nodes, and they are played on all. */
export function isPlayedRepetition(
  item: PlanItem,
  steps: readonly ExerciseStep[],
  exercise: ExplicitExercise,
): boolean {
  const words = wordsIn(item.text);
  if (item.steps.length > 0 || !REPEATS.test(words) || DIFFERS.test(words) || sentencesIn(words).length > 1)
    return false;

  const site = siteOf(exercise);
  const { nodes } = site;
  const { named, rest } = namesIn(words, site);
  const [others] = rest.match(OTHERS) ?? [];
  const meansAll = others ? !/node$/i.test(others) || nodes.length === 2 : areSame(named, nodes.slice(1));
  const placed = steps.filter(({ reading }) => reading.doubts.includes('machine'));

  return (
    meansAll &&
    !SPEAKS_OF_MACHINES.test(rest.replace(OTHERS, '')) &&
    placed.length > 0 &&
    placed.every(({ reading }) => areSame(reading.machines, nodes))
  );
}

/** The indexes of the unconfirmed steps whose machines neither a prompt nor plain words give. */
export function guessedMachines(exercise: ExplicitExercise): Set<number> {
  const site = siteOf(exercise);
  const items = planOf(exercise.cells);
  const guessed = new Set<number>();
  /** What a heading or an introduction has said for all of a list. */
  let ofSection: Statement | undefined;
  let latest: Statement | undefined;

  for (const [at, item] of items.entries()) {
    const { text, isHeading, steps } = item;
    // A title says what the whole text is about, and any other paragraph without steps may only describe the machines.
    const directs = isHeading ? at > 0 : steps.length > 0 || /:\W*$/.test(text);
    const own = directs ? statementIn(text, site) : undefined;

    if (isHeading || (own && steps.length === 0 && !NUMBERED.test(text))) ofSection = own;
    latest = own ?? (isHeading || NUMBERED.test(text) ? ofSection : latest);

    const next = items[at + 1];
    if (next && isPlayedRepetition(next, steps, exercise)) continue;

    for (const { index, comments, reading, text: command } of steps) {
      const remark = /\s#(.*)/.exec(reading.file ? '' : (command.split('\n', 1)[0] ?? ''))?.[1] ?? '';
      latest = statementIn(comments.join(' '), site) ?? latest;

      const isStated = (statementIn(remark, site) ?? latest)?.(reading);
      if (reading.doubts.includes('machine') && !isStated) guessed.add(index);
    }
  }
  return guessed;
}
