import { ENTRIES } from '../../../course/contents';
import { TRACK, TRACK_INTRODUCTION } from '../../../course/track';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { ToolChoice } from '../../shared/tools/ToolChoice';
import { courseMarkOf } from '../course/lab-mark';
import { PAGES } from '../pages';
import { catalogueMessages } from './messages';
import { LabRow } from './rows';
import './catalogue.css';

/** The labs about split brain and fencing in their order, with the user's progress and the next one to do. */
export default function TrackPage() {
  const t = useMessages(catalogueMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const labs = useSession(({ view }) => view.labs);
  const marks = useSession(({ view }) => view.marks);

  const stages = TRACK.map((stage) => ({
    ...stage,
    labs: stage.labs.flatMap((id) => labs.filter((lab) => lab.id === id)),
  }));
  const all = stages.flatMap((stage) => stage.labs);
  const open = all.filter(({ id }) => !courseMarkOf(marks, id)?.done);
  const [next] = open;
  const done = all.length - open.length;
  return (
    <div className="site-content catalogue">
      <div className="site-heading">
        <h1>{translate(PAGES.track.title)}</h1>
        <ToolChoice />
      </div>
      <p className="site-lead">
        {t.track.definition} <a href={`#course=${TRACK_INTRODUCTION}`}>{t.track.introduction}</a>
      </p>
      <p className="site-lead">
        {t.track.lead} {done === 0 && <a href="#lab=first-cluster">{t.track.basics}</a>}
      </p>
      {all.length > 0 && (
        <div className="catalogue-bar">
          <label className="catalogue-progress">
            <progress value={done} max={all.length} />
            {t.track.whole(done, all.length)}
          </label>
        </div>
      )}
      {stages.map((stage) => (
        <section key={stage.title.en} className="catalogue-part">
          <header>
            <h2>{translate(stage.title)}</h2>
            <p>{translate(stage.text)}</p>
            <ChapterLinks labs={stage.labs.map(({ id }) => id)} />
          </header>
          <ul>
            {stage.labs.map((lab) => (
              <LabRow
                key={lab.id}
                lab={lab}
                mark={courseMarkOf(marks, lab.id)}
                language={language}
                isCurrent={lab === next}
              />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

function ChapterLinks({ labs }: { labs: readonly string[] }) {
  const t = useMessages(catalogueMessages);
  const translate = useTranslate();
  const chapters = ENTRIES.filter((entry) => entry.labs.some((id) => labs.includes(id)));
  if (chapters.length === 0) return null;

  return (
    <p>
      {t.track.chapters}{' '}
      {chapters.map(({ id, title }, index) => (
        <span key={id}>
          {index > 0 && ' · '}
          <a href={`#course=${id}`}>{translate(title)}</a>
        </span>
      ))}
    </p>
  );
}
