import { type ComponentType, lazy, Suspense } from 'react';
import { useFirstPromptPast } from '../../shared/state/first-prompt';

export type SideKind = 'lab' | 'picture' | 'timeline' | 'extra';

const sidePanels = () => import('./side-panels');

const PANELS: Record<SideKind, ComponentType<{ name: string }>> = {
  extra: lazy(async () => ({ default: (await sidePanels()).ExtraPanel })),
  lab: lazy(async () => ({ default: (await sidePanels()).LabPanel })),
  picture: lazy(async () => ({ default: (await sidePanels()).PicturePanel })),
  timeline: lazy(async () => ({ default: (await sidePanels()).TimelinePanel })),
};

/** A panel beside the terminals. It comes when the first prompt has come. */
export function SidePanel({ kind, name }: { kind: SideKind; name: string }) {
  const now = useFirstPromptPast();
  const Content = PANELS[kind];
  return <Suspense>{now && <Content name={name} />}</Suspense>;
}
