import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { type Activity, activitiesOf } from '../../../course/syllabus/model';
import { readSyllabus } from '../../../course/syllabus/read';
import { EMPTY_VIEW } from '../../../engine/view';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { useSession } from '../../shared/state/session';
import { openActivity } from './open-activity';
import { Schedule } from './Schedule';

const DONE = { done: true, met: 1, of: 1, examPassed: true };
const COURSE = readSyllabus(
  { 'course.yaml': 'title: Week\ndays: [{activities: [{lab: whole-course}]}]' },
  ASSIGNABLE_LABS,
);

test('a lab with steps is one item, which counts the passed exercises and opens the whole lab', async () => {
  const marks = {
    'whole-course--lvm': DONE,
    'whole-course--lvm--slides': DONE,
    'whole-course--nfs': DONE,
    apache: DONE,
  };
  useSession.setState({ view: { ...EMPTY_VIEW, marks } });
  render(<Schedule syllabus={COURSE} open={() => {}} />);
  expect(screen.getByRole('button')).toHaveTextContent(/2 of \d\d passed/);

  await openActivity(activitiesOf(COURSE)[0] as Activity, COURSE);
  expect(location.hash).toMatch(/^#lab=whole-course&/);
});
