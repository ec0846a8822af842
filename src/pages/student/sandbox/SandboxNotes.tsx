import { lazy } from 'react';
import { OWN_SITE_PREFIX } from '../../../engine/worlds/own-site-name';
import { REHEARSAL_PREFIX } from '../../../incidents/rehearsal/world-name';
import { useMessages, useTranslate } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { useSession } from '../../shared/state/session';
import { CLUSTERS, clusterOf } from './clusters';
import { sandboxMessages } from './messages';
import { SUGGESTIONS } from './suggestions';

const SiteNotes = lazy(() => import('./machines/SiteNotes'));
const RehearsalNotes = lazy(() => import('../rehearsal/RehearsalNotes'));

/** Fills the lab panel while no lab is open: what to try on a practice cluster, or where to go next. */
export default function SandboxNotes() {
  const t = useMessages(sandboxMessages);
  const translate = useTranslate();
  const world = useSession(({ view }) => view.world);
  if (world.startsWith(REHEARSAL_PREFIX)) return <RehearsalNotes />;
  if (world.startsWith(OWN_SITE_PREFIX)) return <SiteNotes key={world} world={world} />;

  const id = clusterOf(world);
  if (id === undefined) return <Markdown text={t.noLab} />;
  const suggestions = SUGGESTIONS[id].map(({ title, text, machine, command }) =>
    [`## ${translate(title)}`, translate(text), `\`\`\`sh ${machine}\n${command}\n\`\`\``].join('\n\n'),
  );
  const { title, text } = CLUSTERS[id];
  return (
    <Markdown
      text={[`# ${translate(title)}`, `${translate(text)} ${t.independent}`, ...suggestions, t.more].join('\n\n')}
    />
  );
}
