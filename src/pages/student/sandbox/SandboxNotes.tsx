import { lazy } from 'react';
import { OWN_SITE_PREFIX } from '../../../engine/worlds/own-site-name';
import { REHEARSAL_PREFIX } from '../../../incidents/rehearsal/world-name';
import { clusterOf } from '../../../lab/worlds/practice-clusters';
import { useSession } from '../../shared/state/session';
import { LabScroll } from '../lab/LabScroll';
import { SuggestionCards } from './SuggestionCards';

const SiteNotes = lazy(() => import('./machines/SiteNotes'));
const RehearsalNotes = lazy(() => import('../rehearsal/RehearsalNotes'));

/** Fills the lab panel while no lab is open, for the clusters that dock/has-text.ts names. */
export default function SandboxNotes() {
  const world = useSession(({ view }) => view.world);
  if (world.startsWith(OWN_SITE_PREFIX)) return <SiteNotes key={world} world={world} />;

  const id = clusterOf(world);
  if (id !== undefined) return <SuggestionCards key={id} cluster={id} />;

  return <LabScroll>{world.startsWith(REHEARSAL_PREFIX) && <RehearsalNotes />}</LabScroll>;
}
