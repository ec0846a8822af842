import { lazy } from 'react';
import { OWN_SITE_PREFIX } from '../../../engine/worlds/own-site-name';
import { REHEARSAL_PREFIX } from '../../../incidents/rehearsal/world-name';
import { useMessages } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { useSession } from '../../shared/state/session';
import { LabScroll } from '../lab/LabScroll';
import { clusterOf } from './clusters';
import { sandboxMessages } from './messages';
import { SuggestionCards } from './SuggestionCards';

const SiteNotes = lazy(() => import('./machines/SiteNotes'));
const RehearsalNotes = lazy(() => import('../rehearsal/RehearsalNotes'));

/** Fills the lab panel while no lab is open: what to try on a practice cluster, or where to go next. */
export default function SandboxNotes() {
  const t = useMessages(sandboxMessages);
  const world = useSession(({ view }) => view.world);
  if (world.startsWith(OWN_SITE_PREFIX)) return <SiteNotes key={world} world={world} />;

  const id = clusterOf(world);
  if (id !== undefined) return <SuggestionCards key={id} cluster={id} />;

  return <LabScroll>{world.startsWith(REHEARSAL_PREFIX) ? <RehearsalNotes /> : <Markdown text={t.noLab} />}</LabScroll>;
}
