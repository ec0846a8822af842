import { type ComponentType, lazy, Suspense } from 'react';
import { useActivitiesEnded } from '../../shared/state/activity';
import { afterFirstScreen } from '../../shared/state/first-screen';
import { LabPanel } from '../lab/LabPanel';
import { ExtraPanel } from './ExtraPanel';
import { TOPOLOGY } from './tabs';

export type SideKind = 'lab' | typeof TOPOLOGY | 'timeline' | 'extra';

const later = (name: 'StagePanel' | 'TimelinePanel') =>
  lazy(async () => ({ default: (await afterFirstScreen.then(() => import('./later-panels')))[name] }));

const PANELS: Record<SideKind, ComponentType<{ name: string }>> = {
  extra: ExtraPanel,
  lab: LabPanel,
  [TOPOLOGY]: later('StagePanel'),
  timeline: later('TimelinePanel'),
};

/** A panel beside the terminals. */
export function SidePanel({ kind, name }: { kind: SideKind; name: string }) {
  const Content = PANELS[kind];
  // Optional panels are closed with their activity. The others start afresh.
  const ended = useActivitiesEnded((count) => (kind === 'extra' ? 0 : count));
  return (
    <Suspense>
      <Content key={ended} name={name} />
    </Suspense>
  );
}
