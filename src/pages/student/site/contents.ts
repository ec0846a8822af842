import { type ComponentType, lazy } from 'react';
import type { PageName } from '../pages';

export const CONTENTS: Readonly<Record<PageName, ComponentType>> = {
  home: lazy(() => import('../home/HomePage')),
  catalogue: lazy(() => import('../syllabus/CoursePage')),
  finish: lazy(() => import('../path/FinishPage')),
  incident: lazy(() => import('../incident/IncidentPage')),
  instructors: lazy(() => import('./InstructorsPage')),
  drill: lazy(() => import('../drills/DrillPage')),
  task: lazy(() => import('../tasks/TaskPage')),
  exam: lazy(() => import('../tasks/ExamPage')),
  sitting: lazy(() => import('../classroom/sittings/SittingPage')),
  practice: lazy(() => import('../practice/PracticePage')),
  machines: lazy(() => import('../practice/machines/MachinesPage')),
  skills: lazy(() => import('../skills/SkillsPage')),
  session: lazy(() => import('../skills/SessionPage')),
  track: lazy(() => import('../catalogue/TrackPage')),
};
