/**
 * A refused line changes nothing. Correcting it may still pass the check, by keeping a later attempt from working.
 * That attempt did its job, so the mistake is there.
 */
import type { Replay } from '../work/replay';
import { differencesOf } from './differences';
import { changes, DIFFERENCE_SCORES, type Edit } from './edit';
import { verbOf } from './tokens';

/** The same correction for the later attempt, word by word and then whole. Empty if `edit` has displaced none in `replay`. */
export function editsOfLaterAttempt(edit: Edit, work: Replay, replay: Replay): Edit[] {
  const refused = work.played.find(({ line, status, hasEffect }) => line === edit.line && status !== 0 && !hasEffect);
  const command = refused && edit.replaced?.get(refused.line)?.command;
  if (!command) return [];

  const failing = replay.played.filter(({ status, hasEffect }) => status !== 0 && !hasEffect).map(({ line }) => line);
  const own = work.played.find(
    ({ line, hasEffect }) => hasEffect && failing.includes(line) && verbOf(line.command) === verbOf(command),
  );
  if (!own) return [];

  const { line } = own;
  const proposals = differencesOf(line.command, command).map((difference) => ({
    own,
    difference,
    score: DIFFERENCE_SCORES[difference.kind],
  }));
  const whole: Edit = { kind: 'change', score: edit.score, line, replaced: new Map([[line, { ...line, command }]]) };

  return [...changes(proposals), whole].map((each) => ({ ...each, isFromSolution: edit.isFromSolution }));
}
