import { entryOf } from '../../kernel/records';
import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import type { LabPort } from '../ports';
import { labIdOf, stageWithLab } from '../replay/lab-stage';
import { capped } from '../replay/outcome';
import type { ReplayObserver } from '../replay/player';
import type { Reproduction } from '../replay/reproduce';
import type { Stage } from '../replay/stage';
import { otherReleaseOf } from '../revisions/legacy';
import { partNamed } from '../steps/whereabouts';
import { RefusalError } from './refusal';
import { reproduceRun } from './reproduce-run';
import type { Result } from './result';
import type { Run } from './run';
import { Transcript } from './transcript';

export interface ReplayedResult extends Reproduction<Transcript> {
  readonly run: Run;
  readonly lab: LabPort;
}

interface VerifyOptions {
  /** The result was made for other goals than those in `files`. */
  readonly isOtherRevision?: boolean;
  /** The earlier release that handed the lab out. A browser may have kept it, with goals that asked for less. */
  readonly handedOutIn?: string;
  readonly watchdog?: ReplayObserver;
}

/** Checks that a result's input earns what the result says, in the lab that `files` define. Throws RefusalError. */
export async function verify(
  result: Result,
  files: LabFiles,
  stage: Stage,
  { isOtherRevision, handedOutIn, watchdog }: VerifyOptions = {},
): Promise<ReplayedResult> {
  const otherRelease = otherReleaseOf(result) ?? handedOutIn;
  const unverified = (missed?: string) =>
    otherRelease === undefined ? null : new RefusalError('unverified', otherRelease, isOtherRevision, missed);
  const replayed = await replayResult(result, files, stage, { watchdog }).catch((error: unknown) => {
    // The start of an older revision may use a command that fails now.
    throw (error instanceof LabError && unverified()) || error;
  });
  const { verdicts, missing } = replayed;
  const claimed = Object.keys(result.verdicts).filter((goal) => entryOf(result.verdicts, goal) === 'met');
  const absent = claimed.filter((goal) => !verdicts.some((judged) => judged.goal === goal));
  // A goal that the instructor has removed earns nothing, and says nothing against the others.
  const areRemoved = isOtherRevision && absent.length < claimed.length;
  const unearned = [...missing, ...(areRemoved ? [] : absent)];
  if (unearned.length === 0) return { ...replayed, verdicts: capped(result, verdicts) };
  throw (
    unverified(unearned.join(', ')) ??
    new RefusalError(isOtherRevision ? 'altered-lab' : 'verdicts', unearned.join(', '))
  );
}

/** Replays a result in the lab that `files` define, whatever it claims. Throws RefusalError. */
export async function replayResult(
  result: Result,
  files: LabFiles,
  general: Stage,
  options: { readonly latchAll?: boolean; readonly watchdog?: ReplayObserver },
): Promise<ReplayedResult> {
  const { run } = result;
  if (!run?.start.lab || labIdOf(run.start.lab) !== result.lab) throw new RefusalError('start');
  if (run.start.shared) throw new RefusalError('shared');
  const stage = await stageWithLab(general, run.start.lab, files);
  const made = await reproduceRun(run, result.worldPrint, {
    ...options,
    stage,
    recorded: result,
    settle: true,
    observe: (start) => new Transcript(start),
  });
  if (made.isExact && partNamed(stage.labs.labs, result.lab))
    (await import('../steps/carried-start')).keepEnd(stage, run, result, made.closed);
  return { ...made, run, lab: stage.onlyLab };
}
