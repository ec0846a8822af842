import { useMessages, useTranslate } from '../../messages';
import { ToolChoice } from '../../shared/tools/ToolChoice';
import { SearchIcon, TypeIcon } from '../../shared/ui/icons';
import { LinkOpener } from '../drills/LinkOpener';
import { NextStep } from '../next/NextStep';
import { PAGES, usePage } from '../pages';
import { Card } from '../site/Card';
import { ClockIcon } from '../site/icons';
import { DrillChooser } from './DrillChooser';
import { ExamChooser } from './ExamChooser';
import { practiceMessages } from './messages';
import { TaskChooser } from './TaskChooser';
import '../drills/drills.css';
import './practice.css';

const KINDS = [
  { name: 'task', Icon: TypeIcon, Chooser: TaskChooser },
  { name: 'drill', Icon: SearchIcon, Chooser: DrillChooser },
  { name: 'exam', Icon: ClockIcon, Chooser: ExamChooser },
] as const;

/** `#task`, `#drill` and `#exam` show the choices of that kind. With `=CODE`, they open one. */
export default function PracticePage() {
  const t = useMessages(practiceMessages);
  const translate = useTranslate();
  const { page } = usePage();
  const chosen = KINDS.find(({ name }) => name === page);
  const title = translate(PAGES.practice.title);

  return (
    <div className="site-content">
      <div className="site-heading">
        <h1>{title}</h1>
        <ToolChoice />
      </div>
      <p className="site-lead">{t.lead}</p>
      <nav className="site-cards practice-kinds" aria-label={title}>
        {KINDS.map(({ name, Icon }) => (
          <Card
            key={name}
            href={`#${name}`}
            title={translate(PAGES[name].title)}
            text={t[name].about}
            figure={<Icon />}
            isCurrent={name === page}
          />
        ))}
      </nav>
      {chosen ? (
        <LinkOpener words={page === 'exam' ? t.exam : undefined}>
          <chosen.Chooser />
        </LinkOpener>
      ) : (
        <>
          <NextStep />
          <p className="site-lead practice-aside">
            {t.questions} <a href="#session">{translate(PAGES.session.title)}</a>
          </p>
          <p className="site-lead practice-aside">
            {t.ungraded} <a href="#sandbox">{t.toSandbox}</a>
          </p>
        </>
      )}
    </div>
  );
}
