import type { Activity, Syllabus } from '../../../course/syllabus/model';
import { isWithheldLab } from '../../../course/syllabus/withheld-lab';
import { entryOf } from '../../../kernel/records';
import { toolSetOf } from '../../../kernel/tool-set';
import { labPrint } from '../../../lab/format/files';
import { act } from '../../shared/state/actions';
import { prepareWorld } from '../../shared/state/entry';
import { chooseMode, useLabModes } from '../../shared/state/lab-modes';
import { chooseTools } from '../../shared/state/tool-choice';
import { nameLearner } from '../classroom/learner';
import { useLive } from '../classroom/live/membership';
import { useName } from '../classroom/name';
import { examFragment, examOf } from '../classroom/sittings/exams';
import { openCode } from '../drills/open-drill';
import { importLab } from '../lab/import-lab';
import { navigate, showWorkspace } from '../pages';
import { isLabOf } from './activity-status';

/** An exam that the class server runs opens on a page of its own. */
export async function openActivity(activity: Activity, syllabus: Syllabus): Promise<void> {
  const isExam = activity.kind !== 'chapter' && examOf(useLive.getState().member, activity.id);
  const isWithheld = activity.kind === 'lab' && isWithheldLab(activity.files ?? {});
  return isExam || isWithheld ? navigate(examFragment(activity.id)) : openInBrowser(activity, syllabus);
}

/** Opens an activity under the learner's name, with the course's tools. */
export async function openInBrowser(activity: Activity, syllabus: Syllabus): Promise<void> {
  const student = useName.getState().name.trim();
  chooseTools(toolSetOf(syllabus));
  if (activity.kind === 'chapter') return navigate(`#course=${activity.id}`);
  if (activity.kind === 'drills') return openCode(activity.code, student);
  if (activity.exercises) return navigate(`#${new URLSearchParams({ lab: activity.id, student })}`);
  const { id, files, mode = null } = activity;
  const key = files ? `${id}@${labPrint(files)}` : id;
  // Returning to a lab, or to a correction of it, in guided mode would end a challenge that the learner chose.
  const modes = useLabModes.getState();
  const [, chosen = mode] = Object.entries(modes).findLast(([lab]) => isLabOf(activity, lab)) ?? [];
  if (!entryOf(modes, key)) chooseMode(key, chosen);
  if (files) {
    if (await importLab(() => files, student)) showWorkspace();
    return;
  }
  await prepareWorld(async () => {
    showWorkspace();
    await act.openLab(id, student);
    await nameLearner(student);
  });
}
