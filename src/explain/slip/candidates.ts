/** The words of the student's lines that may be slips. None is told without a replay. */
import type { Lab } from '../../lab/format/model';
import type { World } from '../../world/world';
import { align } from '../changes/alignment';
import type { Inquiry } from '../inquiry';
import { type Difference, differencesOf, withDifferences } from '../words/differences';
import { hasValue, namesIn, renamed, type Token, tokensOf } from '../words/tokens';
import { fileIn } from '../work/files';
import { guideSteps } from '../work/guide-steps';
import { isAnswer, isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { saveOf } from '../work/saves';
import { workOfScript } from '../work/script-work';
import { type Correction, correctionBetween } from './correction';
import { differInDigits, isMisspelling, isSlipOfHand } from './of-the-hand';

/** A replay goes from the slip to the end, so older lines cost too much. */
const LINES_MAX = 150;
/** A line with more differences from the lab's is another way, and no slip. */
const DIFFERENCES_MAX = 3;
const NAME_LENGTH_MIN = 4;

const SCORES: Readonly<Record<Difference['kind'], number>> = { typo: 4, value: 2, missing: 1, extra: 0 };
const REFUSED_SCORE = 3;
const NAMED_SCORE = 3;

export interface Candidate {
  /** The first line that has the word. */
  readonly own: PlayedLine;
  readonly correction: Correction;
  /** The corrected lines by the student's. A loop, or the same command on other machines, has the slip several times. */
  readonly replaced: ReadonlyMap<Line, Line>;
  /** It is misspelled. Another number may be a choice, unless the line was refused. */
  readonly isMisspelled: boolean;
}

interface Proposal {
  readonly own: PlayedLine;
  readonly difference: Difference;
}

/** The solutions, and the commands in the lab's text. Where customers judge, a solution is only one design of many. */
function rightWays({ exam, solutions, text }: Lab, start: World): Line[][] {
  const guide = guideSteps(text.en, start)
    .flatMap(({ blocks }) => blocks.filter(({ isExperiment, showsError }) => !isExperiment && !showsError))
    .flatMap(({ lines }) => lines);
  const solved = exam.some(({ disaster }) => disaster)
    ? []
    : solutions.map(({ steps }) => workOfScript(start, steps).lines);

  return [...solved, guide].map((lines) => lines.filter((line) => !isAnswer(line)));
}

/** The words of a command, or the lines that a save has added to its file. */
function writtenBy({ line, started }: PlayedLine): Token[] {
  const path = saveOf(line.command)?.path;
  const earlier = new Set(
    path &&
      fileIn(started, line.machine, path)
        ?.split('\n')
        .map((text) => text.trim()),
  );
  return tokensOf(line.command).filter(({ text }) => !earlier.has(text));
}

/** Words that are nearly a name in the lab's text or commands. This also finds slips in a file that was written otherwise. */
function misspellings(own: PlayedLine, names: ReadonlySet<string>): Proposal[] {
  return writtenBy(own).flatMap((token) =>
    namesIn(token.text)
      .filter((name) => name.length >= NAME_LENGTH_MIN && !names.has(name))
      // The `n` of printf's `\n` is no part of the next name.
      .filter((name) => !(token.text.includes(`\\${name}`) && names.has(name.slice(1))))
      .flatMap((name) => {
        const [meant, another] = [...names].filter((other) => isMisspelling(name, other));
        if (meant === undefined || another !== undefined) return [];

        const to = renamed(token.text, name, meant);
        return { own, difference: { ...token, kind: 'typo', from: token.text, to, text: to } };
      }),
  );
}

function proposalsOf({ work: { lab, start, played } }: Inquiry): Proposal[] {
  const lines = played
    .filter(
      ({ line, hasEffect, status }) =>
        isCommand(line) && !isWait(line) && (hasEffect || status !== 0 || /^sed /.test(line.command)),
    )
    .filter(({ line, isSkipped }) => !isAnswer(line) && !isSkipped)
    .slice(-LINES_MAX);

  const ways = rightWays(lab, start);
  const matches = ways.flatMap((way) => align(lines, way).matches);
  const right = new Set(matches.filter(({ isExact }) => isExact).map(({ own }) => own));

  const compared = matches
    .filter(({ own }) => !right.has(own))
    .flatMap(({ own, step }) => {
      const differences = differencesOf(own.line.command, step.command);
      return differences
        .filter(({ kind }) => kind === 'typo' || differences.length <= DIFFERENCES_MAX)
        .map((difference) => ({ own, difference }));
    });

  const names = new Set([lab.text.en, ...ways.flat().map(({ command }) => command)].flatMap(namesIn));
  return [...compared, ...lines.filter((own) => !right.has(own)).flatMap((own) => misspellings(own, names))];
}

const correctionOf = ({ from, to }: Difference) => correctionBetween(from, to);

const nameOf = (word: string) => /^[\w.-]+=/.exec(word)?.[0];

/** Another option in the word's place would be another command. The student's may have a purpose of its own. */
function isOneWord({ difference }: Proposal): boolean {
  const { from, to } = correctionOf(difference);
  const isOtherOption = difference.kind === 'value' && nameOf(from) !== nameOf(to);
  return from !== to && !/\s/.test(from + to) && !isOtherOption;
}

function scoreOf({ own, difference }: Proposal, finding: string): number {
  const { from, to } = correctionOf(difference);
  const isNamed = namesIn(`${from} ${to}`).some((name) => name.length >= NAME_LENGTH_MIN && hasValue(finding, name));

  return SCORES[difference.kind] + (own.status === 0 ? 0 : REFUSED_SCORE) + (isNamed ? NAMED_SCORE : 0);
}

/** The likeliest first. Of equally likely ones, the latest line comes first, since it may be a second try. */
export function candidatesOf(inquiry: Inquiry): Candidate[] {
  const { failure, work } = inquiry;
  const proposals = proposalsOf(inquiry).filter(
    (each) => isOneWord(each) && isSlipOfHand(correctionOf(each.difference)),
  );
  const onAnyMachine = ({ machine, command }: Line) => renamed(command, machine, '');

  const slips = Map.groupBy(proposals, ({ own, difference }) =>
    JSON.stringify([onAnyMachine(own.line), correctionOf(difference)]),
  );
  const ranked = [...slips.values()].map((alike) => {
    const [first] = alike;
    const { own, difference } = first;
    const corrected = ({ own: { line }, difference }: Proposal) =>
      [line, { ...line, command: withDifferences(line.command, [difference]) }] as const;

    const candidate = {
      own,
      correction: correctionOf(difference),
      replaced: new Map(alike.map(corrected)),
      isMisspelled: difference.kind === 'typo' && (own.status !== 0 || !differInDigits(difference)),
    };
    return { candidate, score: scoreOf(first, failure.reason.en), at: work.played.indexOf(own) };
  });

  return ranked.sort((one, other) => other.score - one.score || other.at - one.at).map(({ candidate }) => candidate);
}
