import { lazy } from 'react';
import { REHEARSAL_PREFIX } from '../../../incidents/rehearsal/world-name';
import { useMessages, useTranslate } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { useSession } from '../../shared/state/session';
import { CLUSTERS, clusterOf } from './clusters';
import { practiceMessages } from './messages';
import { SUGGESTIONS } from './suggestions';

const RehearsalNotes = lazy(() => import('../rehearsal/RehearsalNotes'));

/** Fills the lab panel while no lab is open: what to try on a practice cluster, or where to go next. */
export default function PracticeNotes() {
  const t = useMessages(practiceMessages);
  const translate = useTranslate();
  const id = useSession(({ view }) => clusterOf(view.world));
  const isRehearsal = useSession(({ view }) => view.world.startsWith(REHEARSAL_PREFIX));
  if (isRehearsal) return <RehearsalNotes />;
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
