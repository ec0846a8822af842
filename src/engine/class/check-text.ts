import { toolsField } from '../../kernel/tool-set';
import type { LabFiles } from '../../lab/format/files';
import { releaseOf } from '../replay/input-log';
import type { Stage } from '../replay/stage';
import { otherReleaseOf } from '../revisions/legacy';
import type { LabHistory } from '../revisions/registry';
import { type CheckOptions, checkResult, claimedScore } from './check';
import { readAs } from './code';
import { worldHeaderOf } from './code-text';
import { resultDigest } from './digest';
import { orRefused, type Refusal, RefusalError } from './refusal';
import { resultSchema } from './result';
import { typedSteps } from './transcript';

/** What a result's file or code says about itself. */
export const labelOf = (text: string) =>
  orRefused(async () => {
    if (worldHeaderOf(text)) throw new RefusalError('backup');
    const result = readAs(resultSchema, text);
    const { name, date, lab, sender, mode, gaveUp, sittings, run } = result;
    const restored = run?.start.restored;
    return {
      label: {
        name,
        date,
        lab,
        sender,
        mode,
        gaveUp,
        sittings,
        restored,
        digest: resultDigest(text),
        release: releaseOf(result),
        ...toolsField(run?.start.tools),
      },
    };
  });

/** Grades a result's file or code. One that can't be verified comes with what it records. */
export async function checkText(stage: Stage, files: LabFiles, text: string, options: CheckOptions) {
  const outcome = await orRefused(async () => ({
    verified: await checkResult(readAs(resultSchema, text), files, stage, options),
  }));
  if (!('refused' in outcome) || !['unverified', 'log'].includes(outcome.refused.reason)) return outcome;

  const otherRelease = otherReleaseOf(readAs(resultSchema, text));
  if (otherRelease === undefined) return outcome;

  // The release that wrote a log may be able to play it.
  const refused: Refusal =
    outcome.refused.reason === 'log' ? { reason: 'unverified', about: otherRelease } : outcome.refused;
  return { refused, recorded: await claimOf(stage, files, text, options.history) };
}

/** What a result of another release records, without a replay. Undefined for one of this release. Throws RefusalError. */
export async function claimOf(stage: Stage, files: LabFiles, text: string, history?: LabHistory) {
  const result = readAs(resultSchema, text);
  if (otherReleaseOf(result) === undefined) return undefined;

  const { verdicts, run } = result;
  return { verdicts, score: await claimedScore(result, files, stage, history), steps: run ? typedSteps(run) : [] };
}
