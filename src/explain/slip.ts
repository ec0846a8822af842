/** Where no line has changed the fact behind a failure, one may have been meant to. A replay with that line corrected tells. */

import { effectsBetween } from '../lab/effects';
import { isWarning } from '../lab/effects/principal';
import { failedLine } from './added-step';
import type { Answer } from './answer';
import type { Account, Blame } from './card/blame';
import { causeOf } from './cause';
import { effectsOf, idOf, kindOf, mainEffectsOf, telling } from './chain/history';
import { cluesOf, type Inquiry } from './chain/inquiry';
import { factText, lacksOnlyName, lookFor } from './chain/statements';
import { candidatesOf } from './edits/candidates';
import { type Edit, newLinesOf } from './edits/edit';
import { haveSamePurpose } from './edits/purpose';
import { isAddition } from './edits/smaller';
import { isTypo, pathsIn } from './edits/tokens';
import { diagnosisOf } from './observation';
import { reversed } from './repair/fact-updates';
import { repairOf } from './repair/repair';
import { repartitions } from './repair/volume-updates';
import { type Finding, Search } from './search';
import { failureIn, holdsEntirely, isCostly, keepsGoals, standingOf } from './subject';
import { fileIn } from './work/files';
import type { Line } from './work/line';
import type { PlayedLine } from './work/replay';

/** Longer work isn't replayed with changes, since each replay would take too long. The chain has no such limit. */
const LINES_MAX = 400;
/** With a cure in hand, only the likeliest slips are worth a replay. */
const SUSPECTS_MAX = 4;

export type IsSuspect = (edit: Edit) => boolean;

/** Of the model's remaining steps, those up to where it meets the goal. The others belong to later goals. */
async function upToGoal({ model, subject, check }: Inquiry, remaining: readonly Line[]): Promise<readonly Line[]> {
  if (isCostly(check)) return remaining;

  for (const source of new Set(remaining.map((step) => step.source.number))) {
    const isOfSource = (line: Line) => line.source.number === source;
    const after = model.replay?.played.findLast(({ line }) => isOfSource(line))?.after;
    if (after && !(await failureIn(check, after)) && holdsEntirely(await standingOf(subject, after, false)))
      return remaining.slice(0, remaining.findLastIndex(isOfSource) + 1);
  }
  return remaining;
}

/** A harmful line does no harm if it misses its file, but the file's name was no typo. */
function onlyMisses({ work: { start } }: Inquiry, { line, word, isFromSolution }: Edit): boolean {
  const [from] = pathsIn(word?.from ?? '');
  const [to] = pathsIn(word?.to ?? '');
  if (!line || !from || !to || isFromSolution) return false;

  return fileIn(start, line.machine, from) !== undefined && fileIn(start, line.machine, to) === undefined;
}

/** The line did nothing, and only lends its place to a step that is missing. */
function onlyTakesPlace({ work, world }: Inquiry, { kind, line, word, replaced }: Edit): boolean {
  const played = work.played.find((each) => each.line === line);
  const step = line && replaced?.get(line);
  if (kind !== 'change' || !played || !step || (played.status === 0 && played.hasEffect)) return false;

  return !(word && isTypo(word.from, word.to)) && !haveSamePurpose(played.line.command, step.command, world);
}

/** Of several lines that a move passes, nothing tells which one matters, unless the first has failed. */
function isLongMove({ work: { played, lines } }: Inquiry, { line, before }: Edit): boolean {
  if (!line || !before || played[lines.indexOf(before)]?.status !== 0) return false;

  const between = lines.slice(lines.indexOf(before), lines.indexOf(line));
  return between.some(({ source }) => ![before, line].some((each) => each.source.number === source.number));
}

const GUESSES = [onlyMisses, onlyTakesPlace, isLongMove];

async function findSlip(inquiry: Inquiry, isSuspect?: IsSuspect): Promise<Finding | null> {
  const { work, model, subject, standing, failure, graded, confirm, beforeExperiment } = inquiry;
  const diagnosis = await diagnosisOf(failure, graded);
  const clues = [cluesOf(inquiry), ...diagnosis.flatMap(({ text, fix }) => [text.en, fix?.text])].join(' ');

  const candidates = await candidatesOf(work, model, clues);
  const likely = candidates.edits.filter((edit) => !GUESSES.some((isGuess) => isGuess(inquiry, edit)));
  const edits = isSuspect ? likely.filter(isSuspect).slice(0, SUSPECTS_MAX) : likely;
  const remaining = await upToGoal(inquiry, candidates.remaining);
  if ((isSuspect && edits.length === 0) || !(await isFaithful(inquiry))) return null;

  return new Search(work, subject, standing, { ...candidates, edits, remaining }, confirm, beforeExperiment).run();
}

/** The slip, with its error and the facts in which the corrected work differs. */
async function causeOfSlip(inquiry: Inquiry, finding: Finding): Promise<Account> {
  const { work, graded: world } = inquiry;
  const { edit, replay } = finding;
  const cause = causeOf(finding, inquiry);
  const [blame] = cause.blames as [Blame];

  const failed = work.played.find(({ line, status }) => line === blame.quotes[0]?.line && status !== 0);
  const error = failed && blame.origin !== 'failed' ? { ...failedLine(failed, blame.note), quotes: blame.quotes } : {};

  const corrected = await replay.end();
  const differences = new Map(effectsBetween(corrected, world).map((each) => [idOf(each), each]));
  const changedBy = (played: PlayedLine) =>
    telling(
      effectsOf(played).flatMap((each) => differences.get(idOf(each)) ?? []),
      played.line,
    );
  const fresh = newLinesOf(edit);
  const unwanted = work.played.filter(({ line }) => edit.replaced?.has(line)).flatMap(changedBy);
  const lacked = replay.played.filter(({ line }) => fresh.includes(line)).flatMap(changedBy);

  const facts = [...unwanted.slice(0, 1), ...lacked, ...unwanted].filter(
    (each) => !each.isDetail && !lacksOnlyName(inquiry, each),
  );
  const [first] = facts;
  const isOnlyChange = new Set(facts.map(kindOf)).size === 1;

  // The solution's line may differ in several values, and the replay doesn't tell which of them matters.
  const isKnown = isOnlyChange || edit.kind !== 'change' || edit.word !== undefined;
  const stated = isKnown && {
    fact: factText(facts),
    wanted: facts.map(reversed),
    look: first && lookFor(world, first),
  };
  return { ...cause, blames: [{ ...blame, ...stated, ...error, isOnlyChange }] };
}

/** Lines don't hold all of a session, such as two terminals at work at once. If that mattered, a cause could be false. */
async function isFaithful({ work, graded: world, check }: Inquiry): Promise<boolean> {
  const end = await work.end();
  if (end === world) return true;

  const lab = { ...work.lab, goals: work.lab.goals.filter(({ latched }) => !latched) };
  const agree = (await keepsGoals(lab, world, end, false)) && (await keepsGoals(lab, end, world, false));
  return agree && (await failureIn(check, end)) !== null;
}

/** With `isSuspect`, only a few edits are tried. */
export async function slipAnswer(inquiry: Inquiry, isSuspect?: IsSuspect): Promise<Answer | null> {
  const { work, subject, world, confirm } = inquiry;
  if (work.played.filter(({ hasEffect }) => hasEffect).length > LINES_MAX) return null;

  const finding = await findSlip(inquiry, isSuspect);
  if (!finding) return null;

  const { edit, gains, replay } = finding;
  const cause = await causeOfSlip(inquiry, finding);

  // A step is not missing if it would be done over what the student has built.
  if (isAddition(edit) && cause.corrected.some((each) => repartitions(each, work.played))) return null;

  const results = work.played
    .filter(({ line }) => edit.kind !== 'move' && edit.replaced?.has(line))
    .flatMap(mainEffectsOf);

  // Releasing a volume only decides where the cluster starts it, so leaving that out helps by chance.
  const isRelease = results.length > 0 && results.every(({ key, now }) => /^volume \S+ active$/.test(key) && !now);
  if (edit.kind === 'leave-out' && isRelease) return null;

  return {
    cause,
    check: gains[0] as Answer['check'],
    cured: await replay.end(),
    results,
    isUnintended: results.some(isWarning) || (!!edit.word && isTypo(edit.word.from, edit.word.to)),
    repair: () => repairOf(finding, work, subject, world, confirm),
  };
}
