import type { Check, Goal, Lab } from '../format/model';

/** When each of a goal's checks is run. */
interface Stages {
  /** Right after a command. */
  readonly quick: readonly Check[];
  /** Afterwards, if the quick ones pass. */
  readonly background: readonly Check[];
  /** To tell whether the goal is worth waiting for. The other trials let their own copy settle. */
  readonly settling: readonly Check[];
}

const isTrial = ({ behaviour, after }: Check) =>
  Boolean(
    after ??
      behaviour?.takesOver ??
      behaviour?.survives ??
      behaviour?.withstands ??
      behaviour?.fenceable ??
      behaviour?.admits,
  );

export function stagesOf(goal: Goal, lab: Lab): Stages {
  const { checks } = goal;
  // A latch is recorded with the command that earned it, and a restarted copy is graded only once, so those can't wait.
  if (goal.latched || lab.gradeAfterRestart || !checks.some(isTrial))
    return { quick: checks, background: [], settling: checks };
  // Fencing keeps its place in a goal that settles: if it fails, the later checks aren't worth waiting for.
  const comesLast = (check: Check) => isTrial(check) && !(goal.settling && check.behaviour?.fenceable);
  const settling = checks.filter((check) => !comesLast(check));
  // Partial credit counts all failures in one pass.
  if (goal.partial) return { quick: [], background: checks, settling };
  const ordered = [...settling, ...checks.filter(comesLast)];
  const firstTrial = ordered.findIndex(isTrial);
  return { quick: ordered.slice(0, firstTrial), background: ordered.slice(firstTrial), settling };
}
