import { COURSE_ERRATA, withAdded } from '../../course/errata/course-errata';
import { type Erratum, isErratum, isKind, type Note } from '../../course/errata/erratum';
import { findErratum } from '../../course/errata/find-erratum';
import { EARLIER_SYNTAX_NOTE, findSyntaxNote } from '../../course/errata/syntax-note';
import { recover } from '../../kernel/expected-errors';
import { entryOf } from '../../kernel/records';
import { toolSetOf } from '../../kernel/tool-set';
import { LabError } from '../../lab/format/problem';
import type { Outcome } from '../../shell/tty';
import type { EngineContext } from '../context';

/**
 * Errata give away commands, so they are off in challenge mode and wherever hints or diagnoses are: in drills and exams.
 * A note about syntax only respells what the student has typed, so it is always on.
 */
export async function answerErratum(
  engine: EngineContext,
  outcome: Outcome,
  added: string | null,
): Promise<Note | null> {
  const world = await engine.act(() => engine.world);
  const syntaxNote = await findSyntaxNote(outcome, toolSetOf(world), entryOf(world.machines, outcome.machine));
  if (!engine.policy.offersErrata || (syntaxNote && syntaxNote.id !== EARLIER_SYNTAX_NOTE)) return syntaxNote;

  const note = await findErratum(errataWith(added), outcome, world);
  // The slides have such syntax too, and their errata know what else the step needs.
  if (syntaxNote) return note && (isErratum(note) || note.fix.length > 0) ? note : syntaxNote;

  // A lab may have its student try something unsafe or futile, and explains that itself.
  return note && isKind(note) && isShownIn(engine.labSession.text('en', world), outcome) ? null : note;
}

/** A line of a folded solution is meant to work, so the lab doesn't explain its failure. */
function isShownIn(text: string, { line, status }: Outcome): boolean {
  const explained = status === 0 ? text : text.replace(/<summary>Solution<.*?<\/details>/gs, '');
  return explained.split(/[\n`]/).some((shown) => shown.endsWith(line));
}

function errataWith(added: string | null): readonly Erratum[] {
  // The page of errata shows what is wrong with the file.
  return recover(LabError, COURSE_ERRATA, () => (added === null ? COURSE_ERRATA : withAdded('errata.yaml', added)));
}
