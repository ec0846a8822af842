import { type ComponentType, lazy, Suspense } from 'react';
import { useFirstPromptPast } from '../../shared/state/first-prompt';

export type SideKind = 'lab' | 'picture' | 'timeline' | 'extra';

const sidePanels = () => import('./side-panels');

const PANELS: Record<SideKind, ComponentType<{ name: string }>> = {
  extra: lazy(async () => ({ default: (await sidePanels()).ExtraPanel })),
  lab: lazy(async () => ({ default: (await sidePanels()).LabPanel })),
  picture: lazy(async () => ({ default: (await sidePanels()).TopologyPanel })),
  timeline: lazy(async () => ({ default: (await sidePanels()).TimelinePanel })),
};

/** A panel beside the terminals. Its code is loaded after the first prompt. */
export function SidePanel({ kind, name }: { kind: SideKind; name: string }) {
  const ready = useFirstPromptPast();
  const Content = PANELS[kind];
  return <Suspense>{ready && <Content name={name} />}</Suspense>;
}
