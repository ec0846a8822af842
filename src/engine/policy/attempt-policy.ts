import type { LabDisplay, LabMode } from '../../lab/grading/display';
import { locksCauses } from '../../views/stage/stage-view';
import type { Lock } from '../../world/lab';
import type { World } from '../../world/world';

/** Any lab is an exam while a class server delivers it. */
export type AttemptKind = 'sandbox' | 'lab' | 'challenge' | 'drill' | 'task' | 'exam';

/** A copy came from a file or a link. Work in an LMS is local: the browser keeps its time and grades it. */
export type Delivery = 'local' | 'copy' | 'server';

/** The facts from which a policy follows. */
export interface Attempt {
  /** Undefined in the sandbox. */
  readonly progress: World['lab'];
  /** Undefined until the lab has been read. */
  readonly lab?: Pick<LabDisplay, 'isDrill' | 'hasTasks' | 'gradeAfterRestart' | 'findsCauses'>;
  readonly mode?: LabMode;
  readonly delivery?: Delivery;
  /** The class doesn't let the student work in this exam now. */
  readonly isLocked?: boolean;
  /** The class server has released the sitting's result. */
  readonly isReleased?: boolean;
  /** This is a copy of an exam that is still running in this browser. */
  readonly isOriginalRunning?: boolean;
}

/** What the open attempt may show and offer. It is computed for each view, and never stored. */
export interface AttemptPolicy {
  readonly kind: AttemptKind;
  readonly delivery: Delivery;
  /** A locked attempt is not shown, and takes no keys. */
  readonly phase: 'working' | 'locked' | 'ended';
  /** Whose clock ends the exam. Null if the student may pause and speed up the simulation. */
  readonly timekeeper: 'simulation' | 'browser' | 'server' | null;
  /** A sitting whose answers are still secret. */
  readonly isSealed: boolean;
  /** Undo doesn't lead back to before the finish. */
  readonly isFinishFinal: boolean;
  /** The verdicts on finished work. */
  readonly showsResult: boolean;
  /** Whether the cluster is healthy. In an exam, that would tell whether its fault is repaired. */
  readonly showsHealth: boolean;
  /** What is wrong with it, as far as `pcs status` shows that. A drill's page tells it, but a lab's puzzle may be just that. */
  readonly showsIssues: boolean;
  /** Injected faults, and the state of cables and links. */
  readonly showsFaults: boolean;
  /** The stage's subjects that draw cables and settings. */
  readonly showsSettings: boolean;
  /** Why something is down, where attempts were refused, and how much was lost. */
  readonly showsDiagnosis: boolean;
  /** What each typed line has changed. */
  readonly showsEffects: boolean;
  readonly showsOrders: boolean;
  /** The titles of the lab's own trials before its test has run. They can give an answer away. */
  readonly showsTrials: boolean;
  /** The test runs its trials, for no points, although a required goal is unmet. */
  readonly triesUnfinishedWork: boolean;
  /** Notes on a failed command, which give the right one away. */
  readonly offersErrata: boolean;
  /** The search for the cause of a failed goal or test. */
  readonly offersCauses: boolean;
  /** The cautions for the work's changes, and for the solution's, which tell what it does. */
  readonly offersChanges: boolean;
  /** Files, links and results made from the work. */
  readonly offersCopies: boolean;
}

const hasLock = ({ progress }: Attempt, ...locks: Lock[]): boolean =>
  locks.some((lock) => progress?.locked?.includes(lock));

function kindOf({ progress, lab, mode, delivery }: Attempt): AttemptKind {
  if (!progress) return 'sandbox';
  if (delivery === 'server') return 'exam';
  // Until it has been read, any timed lab may be an exam.
  if (progress.deadline !== undefined && (!lab || lab.gradeAfterRestart)) return 'exam';
  if (lab?.isDrill) return 'drill';
  if (lab?.hasTasks) return 'task';

  return mode === 'challenge' ? 'challenge' : 'lab';
}

function phaseOf({ progress, isLocked }: Attempt): AttemptPolicy['phase'] {
  if (isLocked) return 'locked';
  return progress?.handedIn ? 'ended' : 'working';
}

function timekeeperOf(attempt: Attempt): AttemptPolicy['timekeeper'] {
  const { progress, lab, delivery, isReleased } = attempt;
  if (delivery === 'server') return isReleased ? null : 'server';
  if (!lab || kindOf(attempt) !== 'exam' || progress?.handedIn) return null;

  return delivery === 'copy' ? 'simulation' : 'browser';
}

function mayTellCauses(attempt: Attempt): boolean {
  const { progress, lab, delivery } = attempt;
  if (!progress || !lab) return false;
  if (lab.findsCauses) return true;

  const isDrawn = lab.hasTasks === true || lab.isDrill === true;
  if (!progress.handedIn) return isDrawn && progress.deadline === undefined && !hasLock(attempt, 'hints');

  // An instructor's own exam keeps its answers, unless they release them on their server.
  const isImported = progress.id.includes('@');
  return isDrawn || !isImported || delivery === 'server';
}

export function attemptPolicy(attempt: Attempt): AttemptPolicy {
  const { progress, lab, mode, delivery = 'local', isReleased, isOriginalRunning } = attempt;
  const kind = kindOf(attempt);
  const phase = phaseOf(attempt);

  const isSealed = delivery === 'server' && !isReleased;
  const showsResult = !isSealed && !isOriginalRunning;
  const hasResult = showsResult && progress?.handedIn !== undefined;
  const isFaultSecret = kind === 'exam' && hasLock(attempt, 'causes') && !hasResult;

  const isUnaided = isSealed || (kind !== 'sandbox' && mode === 'challenge');
  const showsSettings = !locksCauses(progress?.locked ?? []);
  const showsDiagnosis = showsSettings && !isUnaided;
  const isLab = kind === 'lab' || kind === 'challenge';
  const isUntimedLab = kind === 'lab' && lab !== undefined && progress?.deadline === undefined;

  return {
    kind,
    delivery,
    phase,
    timekeeper: timekeeperOf(attempt),
    isSealed,
    isFinishFinal: isSealed || (kind === 'exam' && delivery === 'local'),
    showsResult,
    showsHealth: !isSealed && !isFaultSecret,
    showsIssues: !(isLab && hasLock(attempt, 'causes') && hasLock(attempt, 'stress')),
    showsFaults: !hasLock(attempt, 'faults', 'causes'),
    showsSettings,
    showsDiagnosis,
    showsEffects: showsDiagnosis && (kind === 'sandbox' || lab?.findsCauses === true),
    showsOrders: showsDiagnosis && (kind === 'sandbox' || isUntimedLab),
    showsTrials: !isUnaided,
    // A drill's trials cure its other causes in their copies, and each replay is a fault that the student may not inject.
    triesUnfinishedWork: isUntimedLab && !hasLock(attempt, 'faults', 'hints', 'diagnosis', 'causes', 'stress'),
    offersErrata: !isUnaided && !hasLock(attempt, 'hints', 'diagnosis'),
    offersCauses: showsResult && phase !== 'locked' && mayTellCauses(attempt),
    offersChanges: lab?.gradeAfterRestart ? hasResult : showsResult,
    offersCopies: delivery !== 'server',
  };
}

export const SANDBOX_POLICY = attemptPolicy({ progress: undefined });

/** An exam from a file or a link is only practice. */
export const isExamCopy = ({ kind, delivery }: AttemptPolicy): boolean => kind === 'exam' && delivery === 'copy';
