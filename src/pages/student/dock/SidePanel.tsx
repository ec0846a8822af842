import { type ComponentType, Suspense } from 'react';
import { useActivitiesEnded } from '../../shared/state/activity';
import { LabPanel } from '../lab/LabPanel';
import { TimelinePanel } from '../timeline/TimelinePanel';
import { TopologyPanel } from '../topology/TopologyPanel';
import { ExtraPanel } from './ExtraPanel';

export type SideKind = 'lab' | 'picture' | 'timeline' | 'extra';

const PANELS: Record<SideKind, ComponentType<{ name: string }>> = {
  extra: ExtraPanel,
  lab: LabPanel,
  picture: TopologyPanel,
  timeline: TimelinePanel,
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
