/** The author's decisions about grading, as corrections to the exercise's front matter. */
import type { Fields } from '../../../authoring/lab-yaml';
import type { NotebookSession } from '../../shared/notebook/session';

/** Null drops a goal, and undefined restores the proposed one. */
export function changeGoal(session: NotebookSession, id: string, fields: Fields | null | undefined): void {
  const goals = new Map(Object.entries(session.state.exercise?.settings.goals ?? {}));
  if (fields === undefined) goals.delete(id);
  else goals.set(id, fields && { ...goals.get(id), ...fields });

  session.correct({ kind: 'settings', settings: { goals: goals.size > 0 ? Object.fromEntries(goals) : undefined } });
}

export function setListed(
  session: NotebookSession,
  list: 'accepted' | 'broken',
  item: string,
  isListed: boolean,
): void {
  const others = session.state.exercise?.settings[list]?.filter((each) => each !== item) ?? [];
  const items = isListed ? [...others, item] : others;
  session.correct({ kind: 'settings', settings: { [list]: items.length > 0 ? items : undefined } });
}
