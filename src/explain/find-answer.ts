/** The chain is the answer. Edits of the work are replayed only where it has no cure, or ends at no line. */

import type { Answer } from './answer';
import { commandOf } from './cause';
import { causeFrom, causeOfSteps } from './chain/account';
import { confirmedLinks } from './chain/confirmed-links';
import { type Cure, cureFor } from './chain/cure';
import { cureByDiagnosis } from './chain/diagnosed-cure';
import { isInEffect } from './chain/history';
import { type Inquiry, isInvariant, isMeantAsFinished } from './chain/inquiry';
import { type Link, respectsWork } from './chain/links';
import { modelStepsFor, skippedSteps } from './chain/model-steps';
import { observedCause } from './chain/observed-causes';
import { withCorrectedFailure } from './chain/obstacles';
import { openFailures } from './chain/open-failures';
import { curedEverywhere } from './chain/same-mistake';
import { type Edit, newLinesOf } from './edits/edit';
import { isAddition } from './edits/smaller';
import { isTypo, programOf } from './edits/tokens';
import { nameOf } from './line-names';
import { repairOfCure } from './repair/from-cure';
import type { Repair } from './repair/repair';
import { stepsOf } from './repair/typing';
import { type IsSuspect, slipAnswer } from './slip';
import { failingLike, holdsEntirely, standingOf } from './subject';
import type { Line } from './work/line';

const LATER_CHECKS_MAX = 2;

interface Chain extends Answer {
  readonly cure: Cure;
  /** Empty if the cure changes no fact that is known. */
  readonly links: readonly Link[];
  readonly blamed: readonly Line[];
}

export async function chainOf(inquiry: Inquiry): Promise<Chain | null> {
  const cure = await cureFor(inquiry, (each) => respectsWork(inquiry, each));
  return cure && chainFrom(inquiry, cure);
}

async function chainFrom(inquiry: Inquiry, least: Cure): Promise<Chain> {
  const needed = await confirmedLinks(inquiry, least);
  const wrong = needed.filter(({ origin }) => origin?.isMistake);
  const mistake = {
    wanted: wrong.map(({ wanted }) => wanted),
    lines: wrong.flatMap(({ origin }) => origin?.played.line ?? []),
    missing: needed.filter(({ origin }) => !origin?.isMistake).map(({ wanted }) => wanted),
  };
  const cure = (await curedEverywhere(inquiry, least, mistake)) ?? least;
  const links = cure === least ? needed : await confirmedLinks(inquiry, cure);

  const cause = (await causeFrom(inquiry, cure, links)) ?? causeOfSteps(inquiry, cure);
  return {
    cause: await withCorrectedFailure(inquiry, cure.typed, cause),
    check: inquiry.check,
    cured: cure.world,
    repair: () => repairOfCure(inquiry, cure, links),
    cure,
    links,
    blamed: links.flatMap(({ origin }) => (origin?.isMistake ? origin.played.line : [])),
  };
}

async function diagnosedChain(inquiry: Inquiry): Promise<Chain | null> {
  const cure = await cureByDiagnosis(inquiry);
  return cure && chainFrom(inquiry, cure);
}

/** The first repair that meets the whole goal or trial, or else the first that there is. */
async function firstWhole({ subject }: Inquiry, ...ways: Answer['repair'][]): Promise<Repair | null> {
  let partial: Repair | null = null;
  for (const way of ways) {
    const repair = await way();
    if (repair?.world && holdsEntirely(await standingOf(subject, repair.world))) return repair;
    partial ??= repair;
  }
  return partial;
}

const repairByReplay = (inquiry: Inquiry, isSuspect: IsSuspect) => async () =>
  (await slipAnswer(inquiry, isSuspect))?.repair() ?? null;

async function answerForMistake(inquiry: Inquiry, chain: Chain): Promise<Answer> {
  const { blamed, cure, check } = chain;
  const isOfBlamed = ({ replaced }: Edit) => blamed.some((line) => replaced?.has(line));

  // Two lines may differ from the solution only by a name of the student's own, which one of them misspells.
  const isMisspelling = (edit: Edit) => isOfBlamed(edit) && !!edit.word?.from && !!edit.word.to;
  const single = new Set(blamed.map((line) => nameOf(line))).size > 1 ? await slipAnswer(inquiry, isMisspelling) : null;
  if (single?.check === check) return { ...single, repair: () => firstWhole(inquiry, single.repair, chain.repair) };

  // An author's hint must fit any state, so it may rebuild everything, or look values up with `$(…)`.
  const isBlunt = cure.typed.some(({ line }) => /\$\(|cluster destroy/.test(line.command));
  const ways = [chain.repair, repairByReplay(inquiry, isOfBlamed)];
  return { ...chain, repair: () => firstWhole(inquiry, ...(isBlunt ? ways.toReversed() : ways)) };
}

/** A step that is still to be done says less than a failed command, which another check of the goal may lead to. */
async function laterMistake(inquiry: Inquiry): Promise<Answer | null> {
  const { standing, model } = inquiry;
  if (openFailures(model).every(({ played }) => model.vouchesFor(played.line))) return null;

  const failing = [...standing].flatMap(([check, failure]) =>
    failure && failingLike(check, standing)[0] === check ? { check, failure } : [],
  );
  for (const later of failing.slice(1, 1 + LATER_CHECKS_MAX)) {
    const chain = await chainOf({ ...inquiry, ...later });
    if (chain && chain.blamed.length > 0) return chain;
  }
  return null;
}

const isMissingStep = ({ cause: { kind } }: Answer) => kind === 'add' || kind === 'repeat' || kind === 'next';

/** A value was only left out, not saved or not applied, or a step was not repeated on another node. No edit would say more. */
function isComplete({ model }: Inquiry, { links }: Chain): boolean {
  const kind = links[0]?.origin?.kind;
  return (
    kind === 'omitted' ||
    kind === 'pending' ||
    kind === 'temporary' ||
    (kind === 'elsewhere' && skippedSteps(model, links.slice(0, 1)).length > 0)
  );
}

/** The edits that could lie behind a chain which has found no mistake. */
function suspectsBehind(inquiry: Inquiry, { links, cure }: Chain): IsSuspect {
  const { model } = inquiry;
  const steps = [...cure.typed.map(({ line }) => line), ...links.flatMap((link) => modelStepsFor(model, link))];
  const isRelated = (line?: Line) =>
    steps.some(({ command }) => line && programOf(command) === programOf(line.command));
  const isSkipped = skippedSteps(model, links).length > 0;

  return (edit) => {
    const { kind, line, before, word } = edit;
    if (kind === 'move') return isRelated(line) || isRelated(before);
    if (isAddition(edit)) return !isSkipped;
    if (!line || model.vouchesFor(line)) return false;
    return !isSkipped || isRelated(line) || (!!word && isTypo(word.from, word.to));
  };
}

async function firstAnswer(inquiry: Inquiry): Promise<Answer | null> {
  const chain = isInvariant(inquiry) ? null : await chainOf(inquiry);
  const observed = chain?.blamed.length ? undefined : await observedCause(inquiry);
  const uncured = { check: inquiry.check, cured: inquiry.graded, repair: async () => null };
  if (!chain)
    return observed ? { ...uncured, cause: observed } : ((await slipAnswer(inquiry)) ?? diagnosedChain(inquiry));

  // A right line may discard what a later step brings back.
  const isRight = observed?.blames[0]?.quotes.every(({ line }) => inquiry.model.vouchesFor(line));
  if (observed && !isRight) return { ...chain, cause: observed };

  // The replay has gone otherwise than the session, so changing it would prove nothing.
  const { links, blamed, cause } = chain;
  if (links.some(({ origin }) => origin?.kind === 'ineffective')) return chain;
  if (blamed.length > 0) return answerForMistake(inquiry, chain);

  const slip = isComplete(inquiry, chain)
    ? null
    : await slipAnswer(inquiry, links.length > 0 ? suspectsBehind(inquiry, chain) : undefined);
  if (slip && !(isMissingStep(slip) && slip.check !== chain.check)) {
    const results = slip.results?.filter((effect) => isInEffect(effect, inquiry.world)) ?? [];
    const isLeft = results.length > 0 && results.every((effect) => isInEffect(effect, chain.cured));
    if (!isLeft) return { ...slip, repair: () => firstWhole(inquiry, slip.repair, chain.repair) };

    // The check also passes with the line in effect, so it did no harm. If it may have been meant, something is only missing.
    if (slip.cause.kind !== 'change' || slip.isUnintended) return slip;
  }

  // The rest of the work is left to the student.
  const [next = [], ...rest] = stepsOf(chain.cure.typed.map(({ line }) => line));
  if (cause.kind === 'next' && !isMeantAsFinished(inquiry) && rest.length > 0)
    return { ...chain, repair: async () => ({ commands: next.map(commandOf) }) };

  const skipped = skippedSteps(inquiry.model, links).map(({ source }) => source);
  const addsSkipped = (edit: Edit) =>
    isAddition(edit) && newLinesOf(edit).some(({ source }) => skipped.includes(source));
  return { ...chain, repair: () => firstWhole(inquiry, chain.repair, repairByReplay(inquiry, addsSkipped)) };
}

/** Null if nothing that was tried makes a failing check pass. */
export async function answerTo(inquiry: Inquiry): Promise<Answer | null> {
  const answer = await firstAnswer(inquiry);
  return answer && !isMissingStep(answer) ? answer : ((await laterMistake(inquiry)) ?? answer);
}
