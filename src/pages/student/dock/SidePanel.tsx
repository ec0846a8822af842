import { type ComponentType, Suspense } from 'react';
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
  return (
    <Suspense>
      <Content name={name} />
    </Suspense>
  );
}
