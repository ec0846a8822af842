import { type ComponentType, lazy } from 'react';
import { entryOf } from '../../../kernel/records';
import type { ExtraName } from './extras';

const PANELS: Record<ExtraName, ComponentType> = {
  course: lazy(() => import('../course/CoursePanel')),
  browser: lazy(() => import('../browser/BrowserPanel')),
  reference: lazy(() => import('../reference/ReferencePanel')),
  support: lazy(() => import('../support/SupportPanel')),
  faults: lazy(() => import('../faults/FaultsAndStress')),
  'hand-in': lazy(() => import('../classroom/HandIn')),
  follow: lazy(() => import('../classroom/Follow')),
};

export function ExtraPanel({ name }: { name: string }) {
  const Panel = entryOf<ComponentType>(PANELS, name);
  return Panel ? <Panel /> : null;
}
