import type { Translated } from '../../../text/translated';
import { activityStore } from '../../shared/state/activity';
import { undoStep } from '../../shared/state/entry';
import { useSession } from '../../shared/state/session';
import { askDrill } from '../drills/ask';
import { openPane } from '../lab/pane/open-pane';
import { addTaskAttempts } from './attempts';

export const TASK_HINT = 'task hint';

/** The task's written hint, after the first request. If the student has done any work, each request searches it again. */
export const useTaskHint = activityStore<{ text?: Translated; requests: number; hasWork?: boolean }>(() => ({
  requests: 0,
}));

export async function showTaskHint(): Promise<void> {
  const task = (await askDrill('taskKey'))?.tasks[0];
  const { labId: lab, hasWork } = useSession.getState().view;
  if (!task || lab === null) return;

  addTaskAttempts([{ lab, kind: task.kind, skill: task.skill, isHinted: true, outcome: 'open' }]);
  useTaskHint.setState(({ requests }) => ({ text: task.hint, requests: requests + 1, hasWork }));
  openPane(TASK_HINT, document.activeElement as HTMLElement | null);
}

/** Takes back the grading of a failed task. Its result has counted as help already, so the cause stays in sight. */
export async function reopenTask(): Promise<void> {
  await undoStep(() => askDrill('reopenTask'));
  await showTaskHint();
}
