/** A slip is one word whose correction removes the finding in a replay, and which later lines have left harmful. */
import { type Effect, effectsBetween, principal } from '../../lab/effects';
import { asHandedIn } from '../../lab/grading/after-actions';
import type { World } from '../../world/world';
import type { Blame } from '../blame';
import { nameDefinedBy } from '../changes/alignment';
import type { Inquiry } from '../inquiry';
import { MESSAGES } from '../messages';
import { asGraded } from '../other-faults';
import { ruleOfError, ruleOfFacts } from '../rules';
import { failureIn, isCostly, keepsChecks } from '../subject';
import { isSamePlace } from '../words/likeness';
import { hasValue, verbOf } from '../words/tokens';
import { experiment } from '../work/experiment';
import type { Line } from '../work/line';
import type { PlayedLine, Replay } from '../work/replay';
import { saveOf } from '../work/saves';
import type { Candidate } from './candidates';
import { adviceFor } from './correction';
import { errorOf } from './quotation';

export const REPLAYS_MAX = 6;
/** A trial, or a check that plays a fault, costs more than a replay. */
const COSTLY_CHECKS_MAX = 2;
/** A shorter word is found in any line. */
const TELLING_LENGTH = 3;

/** Null once the corrected line fails, or a line that had worked: the correction would only displace a later try. */
function replayWith({ replaced }: Candidate, work: Replay): Promise<Replay | null> {
  const corrected = new Set(replaced.values());
  const worked = new Set(
    work.played.filter(({ status, hasEffect }) => status === 0 && hasEffect).map(({ line }) => line),
  );
  const rejects = ({ line, status }: PlayedLine) => status !== 0 && (corrected.has(line) || worked.has(line));

  const lines = work.lines.map((line) => replaced.get(line) ?? line);
  return work.with(lines, rejects);
}

/** A later line of the same program may have saved the right word, and not applied it yet. */
function isRetyped({ own, correction: { to }, replaced }: Candidate, { played }: Replay): boolean {
  const programOf = ({ command }: Line) => verbOf(command).split(' ')[0];
  // The slip may be in the program's name.
  const corrected = replaced.get(own.line) ?? own.line;
  const isRetry = ({ line, status }: PlayedLine) =>
    status === 0 && isSamePlace(line, corrected) && programOf(line) === programOf(corrected);

  // The right password of a second device doesn't correct the first one's.
  const name = own.status === 0 ? nameDefinedBy(corrected) : undefined;
  const definesOther = ({ line }: PlayedLine) => name !== undefined && (nameDefinedBy(line) ?? name) !== name;

  const later = played.slice(played.indexOf(own) + 1).filter((each) => isRetry(each) && !definesOther(each));
  return to.length >= TELLING_LENGTH && later.some(({ line }) => hasValue(line.command, to));
}

/** To make a line do nothing is to take it back, and no correction. */
function onlyDisarms({ own }: Candidate, work: Replay, replay: Replay): boolean {
  return own.hasEffect && !replay.played[work.played.indexOf(own)]?.hasEffect;
}

/** Later work has made up for the slip if it is enough to enter again the other lines that it made fail. */
async function isMadeUpFor({ replaced }: Candidate, { work, subject, check }: Inquiry, replay: Replay) {
  const retries = work.played
    .filter(({ line, status }, at) => status !== 0 && replay.played[at]?.status === 0 && !replaced.has(line))
    .flatMap(({ line, isSkipped }) => (isSkipped ? [] : [line]));
  if (retries.length === 0) return false;

  const retried = await work.with([...work.lines, ...retries], ({ status }) => status !== 0);
  return retried !== null && !(await failureIn(check, await asGraded(work.lab, subject, await retried.end())));
}

/** The facts that the slip has made different, with the values that they still have. Undefined if none is left. */
function lastingEffects({ own }: Candidate, { work, world }: Inquiry, replay: Replay, end: World) {
  const corrected = replay.before(work.played.indexOf(own) + 1);
  const made = principal(effectsBetween(corrected, own.after)).filter(({ isAutomatic }) => !isAutomatic);
  const isMade = ({ subject, key }: Effect) => made.some((each) => each.subject === subject && each.key === key);

  const left = effectsBetween(end, world).filter(isMade);
  // No fact reads what some lines do.
  return left.length > 0 || made.length === 0 ? left : undefined;
}

function blameOf({ own, correction, replaced }: Candidate, effects: readonly Effect[]): Blame {
  const { line, status } = own;
  const { command } = replaced.get(line) ?? line;
  const error = status === 0 ? '' : errorOf(own);

  return {
    label: MESSAGES.slipIn(saveOf(command)?.path ?? verbOf(command)),
    quotes: [...replaced.keys()].map((each) => ({ line: each, word: correction.from })),
    fact: error ? MESSAGES.failed(error) : undefined,
    advice: adviceFor(correction, line.command),
    corrected: [...replaced.values()],
    ...(error ? ruleOfError(error) : ruleOfFacts(effects)),
  };
}

/** Lines don't hold all of a session, such as two terminals at work at once. A replay must fail as the session does. */
async function isFaithful({ work, subject, check }: Inquiry): Promise<boolean> {
  return (await failureIn(check, await asGraded(work.lab, subject, await work.end()))) !== null;
}

export async function findSlip(
  inquiry: Inquiry,
  candidates: readonly Candidate[],
  beforeReplay: () => void | Promise<void>,
): Promise<Blame | undefined> {
  const { work, subject, check, graded } = inquiry;
  let checksLeft = isCostly(check) ? COSTLY_CHECKS_MAX : REPLAYS_MAX;

  const blameIfProven = async (candidate: Candidate) => {
    const replay = await replayWith(candidate, work);
    if (!replay || onlyDisarms(candidate, work, replay)) return undefined;

    const end = await asGraded(work.lab, subject, await replay.end());
    const effects = lastingEffects(candidate, inquiry, replay, await asHandedIn(end));
    if (!effects) return undefined;

    checksLeft--;
    const isProven = !(await failureIn(check, end)) && (await keepsChecks(work.lab, graded, end));
    return isProven && !(await isMadeUpFor(candidate, inquiry, replay)) ? blameOf(candidate, effects) : undefined;
  };

  for (const candidate of candidates.filter((each) => !isRetyped(each, work)).slice(0, REPLAYS_MAX)) {
    if (checksLeft === 0) break;

    await beforeReplay();
    const blame = await experiment(undefined, () => blameIfProven(candidate));
    if (blame) return (await isFaithful(inquiry)) ? blame : undefined;
  }
  return undefined;
}
