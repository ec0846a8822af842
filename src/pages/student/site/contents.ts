import { type ComponentType, lazy } from 'react';
import type { PageName } from '../pages';

const PracticePage = lazy(() => import('../practice/PracticePage'));

export const CONTENTS: Readonly<Record<PageName, ComponentType>> = {
  home: lazy(() => import('../home/HomePage')),
  catalogue: lazy(() => import('../syllabus/CoursePage')),
  finish: lazy(() => import('../path/FinishPage')),
  incident: lazy(() => import('../incident/IncidentPage')),
  instructors: lazy(() => import('./InstructorsPage')),
  drill: PracticePage,
  task: PracticePage,
  exam: PracticePage,
  sitting: lazy(() => import('../classroom/sittings/SittingPage')),
  practice: PracticePage,
  sandbox: lazy(() => import('../sandbox/SandboxPage')),
  machines: lazy(() => import('../sandbox/machines/MachinesPage')),
  skills: lazy(() => import('../skills/SkillsPage')),
  session: lazy(() => import('../skills/SessionPage')),
  track: lazy(() => import('../catalogue/TrackPage')),
};
