import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { BoltIcon, BookIcon, ListIcon, TypeIcon } from '../../shared/ui/icons';
import { showWorkspace } from '../pages';
import { CLUSTERS, clusterOf } from '../practice/clusters';
import { Card } from '../site/Card';
import { BoardIcon } from '../site/icons';
import { Demo } from './Demo';
import { homeMessages } from './messages';
import './home.css';

export default function HomePage() {
  const t = useMessages(homeMessages);
  return (
    <div className="home">
      <div className="home-intro">
        <h1>{t.headline}</h1>
        <p>{t.sentence}</p>
        <nav className="home-ways" aria-label={t.ways}>
          <Card href="#lab=first-cluster" {...t.first} figure={<TypeIcon />} className="is-primary" />
          <Card href="#catalogue" {...t.course} figure={<BookIcon />} />
          <Card href="#track" {...t.track} figure={<ListIcon />} />
          <Card href="#practice" {...t.practice} figure={<BoltIcon />} />
          <Card href="#instructors" {...t.instructors} figure={<BoardIcon />} />
        </nav>
        <Resume />
      </div>
      <Demo />
    </div>
  );
}

/** Leads back to the workspace if something has been done there. */
function Resume() {
  const t = useMessages(homeMessages);
  const translate = useTranslate();
  const hasWork = useSession(({ view }) => view.undo !== null);
  const title = useSession(({ view }) => {
    const cluster = clusterOf(view.world);
    return view.labs.find(({ id }) => id === view.lab?.id)?.title ?? (cluster && CLUSTERS[cluster].title);
  });
  if (!hasWork) return <p className="home-note">{t.note}</p>;
  return (
    <button type="button" className="button home-resume" onClick={showWorkspace}>
      {t.resume}
      {title && `: ${translate(title)}`} <span aria-hidden="true">→</span>
    </button>
  );
}
