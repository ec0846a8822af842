/** A slip is one word whose correction removes the finding in a replay, and which no later line has corrected. */
import { type Effect, effectsBetween, principal } from '../../lab/effects';
import { asHandedIn } from '../../lab/grading/after-actions';
import type { World } from '../../world/world';
import type { Blame } from '../blame';
import type { Inquiry } from '../inquiry';
import { MESSAGES } from '../messages';
import { asGraded } from '../other-faults';
import { ruleOfError, ruleOfFacts } from '../rules';
import { failureIn, isCostly, keepsChecks } from '../subject';
import { hasValue, verbOf } from '../words/tokens';
import { experiment } from '../work/experiment';
import type { PlayedLine, Replay } from '../work/replay';
import type { Candidate } from './candidates';
import { adviceFor } from './correction';
import { errorOf } from './quotation';

export const REPLAYS_MAX = 6;
/** A trial, or a check that plays a fault, costs more than a replay. */
const COSTLY_CHECKS_MAX = 2;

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

/** The facts that the slip has made different, with the values that they still have. Undefined if it was corrected since. */
function lastingEffects({ own, correction }: Candidate, { work, world }: Inquiry, replay: Replay, end: World) {
  const at = work.played.indexOf(own);
  const made = principal(effectsBetween(replay.before(at + 1), own.after)).filter(({ isAutomatic }) => !isAutomatic);
  const isMade = ({ subject, key }: Effect) => made.some((each) => each.subject === subject && each.key === key);
  if (made.length > 0) {
    const left = effectsBetween(end, world).filter(isMade);
    return left.length > 0 ? left : undefined;
  }

  // No fact reads what this line does, so only the later lines can tell.
  const isRetyped = ({ line, status }: PlayedLine) =>
    status === 0 && line.machine === own.line.machine && hasValue(line.command, correction.to);
  return correction.to !== '' && work.played.slice(at + 1).some(isRetyped) ? undefined : [];
}

function blameOf({ own, correction, replaced }: Candidate, effects: readonly Effect[]): Blame {
  const { line, status } = own;
  const error = status === 0 ? '' : errorOf(own);

  return {
    label: MESSAGES.slipIn(verbOf(replaced.get(line)?.command ?? line.command)),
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
    if (!replay) return undefined;

    const end = await asGraded(work.lab, subject, await replay.end());
    const effects = lastingEffects(candidate, inquiry, replay, await asHandedIn(end));
    if (!effects) return undefined;

    checksLeft--;
    const isProven = !(await failureIn(check, end)) && (await keepsChecks(work.lab, graded, end));
    return isProven ? blameOf(candidate, effects) : undefined;
  };

  for (const candidate of candidates.slice(0, REPLAYS_MAX)) {
    if (checksLeft === 0) break;

    await beforeReplay();
    const blame = await experiment(undefined, () => blameIfProven(candidate));
    if (blame) return (await isFaithful(inquiry)) ? blame : undefined;
  }
  return undefined;
}
