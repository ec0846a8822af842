import { useMessages, useTranslate } from '../../messages';
import { ToolChoice } from '../../shared/tools/ToolChoice';
import { LinkOpener } from '../drills/LinkOpener';
import { PAGES, usePage } from '../pages';
import { Card } from '../site/Card';
import { KindIcon } from '../site/KindIcon';
import { DrillChooser } from './DrillChooser';
import { ExamChooser } from './ExamChooser';
import { practiceMessages } from './messages';
import { TaskChooser } from './TaskChooser';
import '../drills/drills.css';
import './practice.css';

const KINDS = [
  { name: 'task', Chooser: TaskChooser },
  { name: 'drill', Chooser: DrillChooser },
  { name: 'exam', Chooser: ExamChooser },
] as const;

/** `#task`, `#drill` and `#exam` show the choices of that kind. With `=CODE`, they open one. */
export default function PracticePage() {
  const t = useMessages(practiceMessages);
  const translate = useTranslate();
  const { page } = usePage();
  const chosen = KINDS.find(({ name }) => name === page) ?? KINDS[0];
  const title = translate(PAGES.practice.title);

  return (
    <div className="site-content is-column">
      <h1>{title}</h1>
      <p className="site-lead">{t.lead}</p>
      <nav className="site-cards practice-kinds" aria-label={title}>
        {KINDS.map(({ name }) => (
          <Card
            key={name}
            href={`#${name}`}
            title={translate(PAGES[name].title)}
            text={t[name].about}
            figure={<KindIcon kind={name} />}
            isCurrent={name === chosen.name}
          />
        ))}
      </nav>
      <div className="practice-choices">
        <LinkOpener words={page === 'exam' ? t.exam : undefined}>
          <chosen.Chooser />
        </LinkOpener>
      </div>
      <div className="site-heading site-note">
        <a href="#track">{translate(PAGES.track.title)}</a>
        <a href="#session">{translate(PAGES.session.title)}</a>
        <ToolChoice />
      </div>
    </div>
  );
}
