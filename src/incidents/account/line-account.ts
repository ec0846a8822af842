/** Accounts for the lines that the events leave untold, so that no excerpt gets an empty answer. */

import type { Run } from '../evidence/run';
import { subjectOf } from '../logs/components';
import { GRAVITY, gravityOf } from '../logs/gravity';
import { BOOKKEEPING, ROUTINE } from '../logs/importance';
import type { LogLine } from '../logs/parse';
import { isUnusual, NOISE } from '../logs/routine';
import { framesIn } from '../logs/traceback';
import { untimedLines } from '../logs/untimed';
import { statementIn } from '../logs/wordings';
import type { Reading } from '../reading';
import { ofKind, type StoryEvent } from '../story/events';
import { isTrouble } from './episodes';
import { lineMessages } from './line-messages';
import { abridged } from './line-sentences';
import { echoTest, otherSigns, type Quote, unrecognisedLines } from './loose-ends';
import { meaningsOf } from './meanings';
import { nextSteps } from './next-steps';
import { otherLines } from './other-lines';
import { endAndLead, quotedLines } from './quoted-lines';
import { reformingsIn } from './reforming';
import { schedulerStatus } from './scheduler-status';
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
  /** Some lines are not known to be routine, whether or not they may be quoted. */
  readonly hasUnusual: boolean;
};

export const EXCERPT_LINES_MAX = 300;
const STATUS_MAX = 8;
const UNUSUAL_MAX = 4;
/** An account with fewer statements is filled up with ordinary lines. */
const TOLD_MIN = 3;

/** `quote` is for what agents printed. Whole lines are quoted only with `quoteLine`. */
export function lineAccount(
  { facts, merged, contents, replayed }: Reading,
  { events, runs }: { readonly events: readonly StoryEvent[]; readonly runs: readonly Run[] },
  quote: Quote,
  quoteLine: Quote | null,
): LineAccount {
  const isShort = merged.lines.length <= EXCERPT_LINES_MAX && replayed.steps.length <= 1;
  const isUnexplained = events.length === 0 && ![...facts.coverage.values()].some(({ isWhole }) => isWhole);
  const timeless = contents.untimed.flatMap((file) => [...untimedLines(file)]);
  const given = [...(isShort || isUnexplained ? merged.lines : []), ...timeless];
  const hasTrouble = events.some(isTrouble);

  const chosen = given.length <= EXCERPT_LINES_MAX ? given : [];
  const meaning = meaningsOf(chosen);
  const explained = new Set(meaning.flatMap(({ sources }) => sources));
  const signs = [...reformingsIn(chosen), ...otherSigns(facts, events, quote)];
  const untimed = untimedAccount(timeless, quote);
  const others = isShort ? otherLines(facts, events, runs, signs) : [];
  const status = schedulerStatus(given);
  const told = [...events, ...signs, ...untimed, ...others, ...status];
  const cited = new Set(told.flatMap(({ sources }) => sources));
  const unrecognised = new Set(facts.unrecognised);
  const isEcho = echoTest(events);
  // The events sum up the lines that were understood, except those that say why a device was of no use.
  const isSummedUp = (line: LogLine) => {
    const kind = statementIn(line)?.kind;
    if (kind === 'device')
      return told.length > 0 && ofKind(events, 'fencing').every(({ outcome }) => outcome === 'done');
    return kind !== undefined && (hasTrouble || (told.length > 0 && gravityOf(line) < GRAVITY.warning));
  };
  const repeatsReason = reasonTest(chosen.filter((line) => cited.has(line)));
  const shown = chosen.filter((line) => cited.has(line) || !isSummedUp(line));
  const frames = framesIn(chosen);
  const isCovered = (line: LogLine) =>
    // Of an unrecognised line, a sign tells only the system error.
    (cited.has(line) && !unrecognised.has(line)) ||
    isEcho(line) ||
    frames.has(line) ||
    NOISE.test(line.text) ||
    repeatsReason(line) ||
    repeatsExit(line, shown) ||
    (told.length > 0 && ROUTINE.test(line.text)) ||
    isSummedUp(line);
  const untold = given.filter((line) => !isCovered(line));

  const least = hasTrouble ? GRAVITY.warning : GRAVITY.slight;
  const grave = byGravity(
    untold.filter((line) => unrecognised.has(line) || explained.has(line) || gravityOf(line) >= least),
  );
  const troubles = byGravity(
    given.filter((line) => (explained.has(line) || gravityOf(line) >= GRAVITY.warning) && !ROUTINE.test(line.text)),
  );
  const found = endAndLead(given.filter((line) => !ROUTINE.test(line.text) && !isEcho(line) && !frames.has(line)));
  const pair = found?.some((line) => grave.includes(line)) ? found : null;
  const gravest = quotedLines(grave, quoteLine, pair);
  const isThin = !hasTrouble && told.length + gravest.length < TOLD_MIN;
  const isBare = told.length + gravest.length === 0;
  const mayMatter = (line: LogLine) =>
    hasTrouble
      ? line.daemon === 'kernel' || subjectOf(line) || gravityOf(line) > GRAVITY.none
      : isBare || line.daemon !== '';
  const unusual = byGravity(
    chosen.filter((line) => !isCovered(line) && !grave.includes(line) && isUnusual(line) && mayMatter(line)),
  );
  const isWorthQuoting = (line: LogLine) =>
    gravityOf(line) < least &&
    !unrecognised.has(line) &&
    !explained.has(line) &&
    !unusual.includes(line) &&
    (isBare || (line.daemon !== '' && !line.isUnstamped && !BOOKKEEPING.test(line.text)));
  const ordinary = isThin && quoteLine ? untold.filter(isWorthQuoting) : [];
  const next = nextSteps(troubles);
  const topOf = ([first]: readonly LogLine[]) => (first ? gravityOf(first) : GRAVITY.none);
  return {
    isGravestFirst: pair !== null || topOf(grave) >= topOf(troubles),
    gravest,
    signs,
    meaning,
    // Without their words, these lines would tell nothing.
    unusual: quoteLine || isBare ? quotedLines(unusual, quoteLine, null, isBare ? undefined : UNUSUAL_MAX) : [],
    hasUnusual: unusual.length > 0,
    untimed,
    lines: [
      ...(isBare ? levelsOf(given) : []),
      ...others,
      ...(hasTrouble && status.length > STATUS_MAX ? [] : abridged(status, STATUS_MAX)),
      ...quotedLines(ordinary, quoteLine),
    ],
    unrecognised: unrecognisedLines(facts, events, given.length > timeless.length ? null : quoteLine, explained),
    next:
      next.length === 0 && given.length > 0 && facts.coverage.size === 0
        ? [statement(({ language }) => lineMessages[language].fetchCluster)]
        : next,
  };
}

/** Finding no error means something only if every line is known. */
function levelsOf(lines: readonly LogLine[]): Statement[] {
  if (lines.length === 0) return [];
  if (!lines.some((line) => isUnusual(line) || NOISE.test(line.text)))
    return [statement(({ language }) => lineMessages[language].quiet)];
  return lines.every(({ level }) => level === 'info')
    ? [statement(({ language }) => lineMessages[language].verbose)]
    : [];
}

/** The executor and the controller both repeat an agent's exit reason. */
const reasonTest =
  (told: readonly LogLine[]) =>
  ({ text }: LogLine): boolean => {
    const reason = /\[ ocf-exit-reason:(.+?)(?:\\n)? \]$/.exec(text)?.[1];
    return reason !== undefined && told.some((line) => line.text.includes(reason));
  };

/** systemd follows a unit's exit status with lines that add nothing to it. */
function repeatsExit({ text, node }: LogLine, lines: readonly LogLine[]): boolean {
  const unit = /^(\S+)\.service: (?:Unit entered failed|Failed with result '(?:exit-code|core-dump|signal)')/.exec(
    text,
  )?.[1];
  return (
    unit !== undefined &&
    lines.some((line) => line.node === node && line.text.includes(unit) && /code=\w+,? status=[1-9]/.test(line.text))
  );
}

/** Equally grave lines keep their order. */
const byGravity = (lines: readonly LogLine[]): LogLine[] =>
  lines
    .map((line) => ({ line, gravity: gravityOf(line) }))
    .sort((a, b) => b.gravity - a.gravity)
    .map(({ line }) => line);
