import { activitiesOf } from '../../../course/syllabus/model';
import { isTaskCode } from '../../../drills/address';
import { useName } from '../classroom/name';
import { openActivity } from '../syllabus/open-activity';
import { storedSyllabus } from '../syllabus/state';
import { openCode } from './open-drill';

/** A course has its own edition of a task or exam. Its link opens that, so that the learner has one attempt and one clock. */
export async function openLink(code: string, student?: string): Promise<void> {
  const syllabus = isTaskCode(code) ? await storedSyllabus() : null;
  const assigned = syllabus && activitiesOf(syllabus).find(({ id }) => id === code);
  const name = student ?? useName.getState().name.trim();
  if (!assigned || name === '') return openCode(code, student);

  useName.setState({ name });
  await openActivity(assigned, syllabus);
}
