import { toolsField } from '../../kernel/tool-set';
import type { LabFiles } from '../../lab/format/files';
import { releaseOf } from '../replay/input-log';
import type { Stage } from '../replay/stage';
import { otherReleaseOf } from '../revisions/legacy';
import type { LabHistory } from '../revisions/registry';
import { type CheckOptions, checkResult } from './check';
import { isSitting, mayHaveEarnedMore, readClaim } from './claim';
import { readAs } from './code';
import { worldHeaderOf } from './code-text';
import { resultDigest } from './digest';
import { orRefused, type Refusal, RefusalError } from './refusal';
import { resultSchema } from './result';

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

/**
 * Grades a result's file or code. One of another release never gets less than it may have earned there: it is left open instead,
 * with its claim.
 */
export async function checkText(stage: Stage, files: LabFiles, text: string, options: CheckOptions) {
  const outcome = await orRefused(async () => ({
    verified: await checkResult(readAs(resultSchema, text), files, stage, options),
  }));
  if ('refused' in outcome && !['unverified', 'log'].includes(outcome.refused.reason)) return outcome;

  const result = readAs(resultSchema, text);
  // All of its input may be new, in a lab that an earlier release handed out.
  const isOpen = 'refused' in outcome && outcome.refused.reason === 'unverified';
  const release = isOpen ? outcome.refused.about : otherReleaseOf(result);
  if (release === undefined) return outcome;

  const claim = await readClaim(result, files, stage, options.history);
  const open: Refusal = { reason: 'unverified', about: release };
  // The release that wrote a log may be able to play it.
  if ('refused' in outcome)
    return { refused: outcome.refused.reason === 'log' ? open : outcome.refused, recorded: claim };
  if (!mayHaveEarnedMore(result, claim, outcome.verified, files)) return outcome;

  const refused: Refusal = { ...open, doubt: isSitting(result) ? 'sitting' : 'test' };
  return { refused, recorded: { ...claim, replayed: outcome.verified } };
}

/** What a result of another release records, without a replay. Undefined for one of this release. Throws RefusalError. */
export async function claimOf(stage: Stage, files: LabFiles, text: string, history?: LabHistory) {
  const result = readAs(resultSchema, text);
  return otherReleaseOf(result) === undefined ? undefined : readClaim(result, files, stage, history);
}
