/** Accounts for the lines that the events leave untold, so that no excerpt gets an empty answer. */

import type { Run } from '../evidence/run';
import { GRAVITY, gravityOf } from '../logs/gravity';
import { ROUTINE } from '../logs/importance';
import type { LogLine } from '../logs/parse';
import { isUnusual, NOISE } from '../logs/routine';
import { framesIn } from '../logs/traceback';
import { untimedLines } from '../logs/untimed';
import type { Reading } from '../reading';
import type { StoryEvent } from '../story/events';
import { isTrouble } from './episodes';
import { classifier, type LineClass } from './line-classes';
import { lineMessages } from './line-messages';
import { abridged } from './line-sentences';
import { echoTest, otherSigns, type Quote, unrecognisedLines } from './loose-ends';
import { meaningsOf } from './meanings';
import { nextSteps } from './next-steps';
import { otherLines } from './other-lines';
import { endAndLead, QUOTED_MAX, quotedLines } from './quoted-lines';
import { reformingsIn } from './reforming';
import { schedulerStatus } from './scheduler-status';
import type { SplitBrain } from './split-brains';
import { type Statement, statement } from './statement';
import { untimedAccount } from './untimed';

/** By the topics of their sections. */
export type LineAccount = Readonly<
  Record<
    'gravest' | 'untimed' | 'signs' | 'meaning' | 'unusual' | 'lines' | 'unrecognised' | 'next',
    readonly Statement[]
  >
> & {
  /** No line that is told elsewhere is graver than the first of `gravest`. */
  readonly isGravestFirst: boolean;
};

export const EXCERPT_LINES_MAX = 300;
const STATUS_MAX = 8;
const UNUSUAL_MAX = 4;
/** An account with fewer statements is filled up with ordinary lines. */
const TOLD_MIN = 3;

/** The classes of lines that each section quotes. The less an account has to tell, the more it takes. */
const SELECTIONS = {
  empty: { unusual: ['unusual', 'stray'], ordinary: ['ordinary', 'filler'] },
  thin: { unusual: ['unusual'], ordinary: ['ordinary'] },
  full: { unusual: ['unusual'], ordinary: [] },
} as const satisfies Record<string, Record<string, readonly LineClass[]>>;

type Happenings = {
  readonly events: readonly StoryEvent[];
  readonly runs: readonly Run[];
  readonly splitBrains: readonly SplitBrain[];
};

export function lineAccount(reading: Reading, happenings: Happenings, quote: Quote): LineAccount {
  const { facts } = reading;
  const { events, runs, splitBrains } = happenings;
  const { given, timeless, excerpt, isShort } = linesToTell(reading, events);
  const hasTrouble = events.some(isTrouble);

  // What is understood is told in our own words.
  const meaning = meaningsOf(excerpt);
  const signs = [...reformingsIn(excerpt), ...otherSigns(facts, events, quote)];
  const untimed = untimedAccount(timeless, quote);
  const others = isShort ? otherLines(facts, events, runs, signs) : [];
  const status = schedulerStatus(given);
  const told = [...events, ...signs, ...untimed, ...others, ...status];

  // The rest is quoted, according to its class.
  const explained = new Set(meaning.flatMap(({ sources }) => sources));
  const isRedundant = redundancyTest(events, excerpt);
  const unrecognised = new Set(facts.unrecognised);
  const classes = given.map(classifier({ events, told, excerpt, unrecognised, explained, isRedundant }));
  const linesOf = (wanted: readonly LineClass[]) => given.filter((_, at) => wanted.some((it) => it === classes[at]));

  // A bad end and the error that led to it come first, unless both are told already.
  const notable = given.filter(({ text }) => !ROUTINE.test(text));
  const grave = byGravity(linesOf(['grave']));
  const ending = endAndLead(notable.filter((line) => !isRedundant(line)));
  const opening = ending?.some((line) => grave.includes(line)) ? ending : null;
  const gravest = quotedLines(grave, quote, opening);

  const fullness = fullnessOf(told.length + gravest.length, hasTrouble);
  const unusual = byGravity(linesOf(SELECTIONS[fullness].unusual));
  const troubles = byGravity(notable.filter((line) => explained.has(line) || gravityOf(line) >= GRAVITY.warning));
  const next = nextSteps(troubles);
  const needsClusterLog = next.length === 0 && given.length > 0 && facts.coverage.size === 0;

  // A long list of resource states would distract from the trouble that the events tell.
  const shownStatus = hasTrouble && status.length > STATUS_MAX ? [] : abridged(status, STATUS_MAX);
  // If the timed lines were classified, `gravest` has the unrecognised ones, so their own section only counts them.
  const quoteExamples = given.length > timeless.length ? null : quote;
  const understood = new Set([...explained, ...splitBrains.flatMap(({ sources }) => sources)]);

  return {
    isGravestFirst: opening !== null || topGravity(grave) >= topGravity(troubles),
    gravest,
    signs,
    meaning,
    unusual: quotedLines(unusual, quote, null, fullness === 'empty' ? QUOTED_MAX : UNUSUAL_MAX),
    untimed,
    lines: [
      ...(fullness === 'empty' ? remarkOnLackOfErrors(given) : []),
      ...others,
      ...shownStatus,
      ...quotedLines(linesOf(SELECTIONS[fullness].ordinary), quote),
    ],
    unrecognised: unrecognisedLines(facts, events, quoteExamples, understood),
    next: needsClusterLog ? [statement(({ language }) => lineMessages[language].fetchCluster)] : next,
  };
}

interface LinesToTell {
  /** Every line that the account may quote. */
  readonly given: readonly LogLine[];
  /** Those of them that have no time, and so belong to no event. */
  readonly timeless: readonly LogLine[];
  /** All of them if they are so few that somebody must have chosen them, or else none. */
  readonly excerpt: readonly LogLine[];
  /** The timed log is short, and no series of scheduler inputs tells its story. */
  readonly isShort: boolean;
}

/** A long log is left to its events, unless it has none and may have been filtered. */
function linesToTell({ facts, merged, contents, replayed }: Reading, events: readonly StoryEvent[]): LinesToTell {
  const hasInputSeries = replayed.steps.length > 1;
  const isShort = merged.lines.length <= EXCERPT_LINES_MAX && !hasInputSeries;
  const isUnexplained = events.length === 0 && ![...facts.coverage.values()].some(({ isWhole }) => isWhole);
  const timeless = contents.untimed.flatMap((file) => [...untimedLines(file)]);
  const given = [...(isShort || isUnexplained ? merged.lines : []), ...timeless];
  return { given, timeless, excerpt: given.length <= EXCERPT_LINES_MAX ? given : [], isShort };
}

function redundancyTest(events: readonly StoryEvent[], excerpt: readonly LogLine[]) {
  const isEcho = echoTest(events);
  const frames = framesIn(excerpt);
  return (line: LogLine) => isEcho(line) || frames.has(line);
}

function fullnessOf(statements: number, hasTrouble: boolean): keyof typeof SELECTIONS {
  if (statements === 0) return 'empty';
  return hasTrouble || statements >= TOLD_MIN ? 'full' : 'thin';
}

const topGravity = ([first]: readonly LogLine[]) => (first ? gravityOf(first) : GRAVITY.none);

/** Finding no error means something only if every line is known. Noise can read like an error, so it rules that remark out too. */
function remarkOnLackOfErrors(lines: readonly LogLine[]): Statement[] {
  if (lines.length === 0) return [];
  if (!lines.some((line) => isUnusual(line) || NOISE.test(line.text)))
    return [statement(({ language }) => lineMessages[language].noErrorFound)];
  return lines.every(({ level }) => level === 'info')
    ? [statement(({ language }) => lineMessages[language].errorsElsewhere)]
    : [];
}

/** Equally grave lines keep their order. */
const byGravity = (lines: readonly LogLine[]): LogLine[] =>
  lines
    .map((line) => ({ line, gravity: gravityOf(line) }))
    .sort((a, b) => b.gravity - a.gravity)
    .map(({ line }) => line);
