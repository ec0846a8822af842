import { type ComponentType, lazy } from 'react';
import type { SitePageName } from '../pages';

const PracticePage = lazy(() => import('../practice/PracticePage'));

const CoursePage = lazy(() => import('../syllabus/CoursePage'));

export const CONTENTS: Readonly<Record<SitePageName, ComponentType>> = {
  home: lazy(() => import('../home/HomePage')),
  catalogue: CoursePage,
  finish: CoursePage,
  incident: lazy(() => import('../incident/IncidentPage')),
  instructors: lazy(() => import('./InstructorsPage')),
  manual: lazy(() => import('../../shared/manual/Manual')),
  drill: PracticePage,
  task: PracticePage,
  exam: PracticePage,
  sitting: lazy(() => import('../classroom/sittings/SittingPage')),
  practice: PracticePage,
  sandbox: lazy(() => import('../sandbox/SandboxPage')),
  machines: lazy(() => import('../sandbox/machines/MachinesPage')),
  skills: CoursePage,
  session: lazy(() => import('../course/QuestionsPage')),
  track: lazy(() => import('../catalogue/TrackPage')),
};
