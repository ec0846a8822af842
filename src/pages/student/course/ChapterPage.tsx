import { Actions } from 'flexlayout-react';
import { useState } from 'react';
import { ENTRIES } from '../../../lab/course/contents';
import type { Entry } from '../../../lab/course/schema';
import { useMessages, useTranslate } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useDock } from '../dock/presets';
import { Commands } from './Commands';
import { ExplainerCard } from './ExplainerCard';
import { courseMessages } from './messages';
import { QuestionCard } from './QuestionCard';
import { goTo, useChapter } from './route';

export function ChapterPage({ entry }: { entry: Entry }) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const { after, text, explainers } = useChapter(entry);
  const index = ENTRIES.indexOf(entry);
  const [previous, next] = [ENTRIES[index - 1], ENTRIES[index + 1]];
  const firstCommands = text.find((block) => 'type' in block);
  return (
    <>
      {text.map((block) =>
        'type' in block ? (
          <div key={block.type}>
            {block === firstCommands && <SetupButton after={after} />}
            <Commands script={block.type} />
          </div>
        ) : (
          <Markdown key={block.en} text={translate(block)} />
        ),
      )}
      <h3>{t.explainer}</h3>
      <p className="course-note">{t.apart}</p>
      {explainers.map((explainer) => (
        <ExplainerCard key={explainer.id} explainer={explainer} />
      ))}
      <h3>{t.questions}</h3>
      {explainers.map((explainer) => (
        <QuestionCard key={explainer.id} explainer={explainer} />
      ))}
      {entry.labs.length > 0 && <h3>{t.labs}</h3>}
      {entry.labs.map((id) => (
        <LabRow key={id} id={id} />
      ))}
      <nav className="course-neighbours" aria-label={t.neighbours}>
        <button type="button" className="button" onClick={() => goTo(previous ?? 'contents')}>
          ← {previous ? translate(previous.title) : t.pages.contents}
        </button>
        <button type="button" className="button primary" onClick={() => goTo(next ?? 'strengths')}>
          {next ? translate(next.title) : t.pages.strengths} →
        </button>
      </nav>
    </>
  );
}

function SetupButton({ after }: { after: string }) {
  const t = useMessages(courseMessages);
  // Chapters share start worlds, so a matching world name doesn't prove that another chapter hasn't modified it.
  const [requested, setRequested] = useState(false);
  const preparing = useSession((session) => session.preparing);
  const isLoaded = useSession(({ view }) => view.world === `after-${after}`);
  const prepare = () => {
    setRequested(true);
    if (!preparing) act.openChapter(after);
  };
  return (
    <div className="course-machines">
      <button type="button" className="button" aria-disabled={preparing} onClick={prepare}>
        {t.machines}
      </button>
      <output className="course-note">
        {preparing ? t.preparing : requested && isLoaded ? t.prepared : t.machinesNote}
      </output>
    </div>
  );
}

function LabRow({ id }: { id: string }) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const lab = useSession(({ view }) => view.labs.find((each) => each.id === id));
  const mark = useSession(({ view }) => view.marks[id]);
  const open = () => {
    act.openLab(id);
    useDock.getState().model.doAction(Actions.selectTab('lab'));
  };
  return (
    <button type="button" className="course-row" data-lab={id} onClick={open}>
      <span>{lab ? translate(lab.title) : id}</span>
      {mark?.done && <small className="is-good">✓ {mark.examPassed ? t.examPassed : t.finished}</small>}
      {mark?.done === false && <small className="course-note">{t.goals(mark.met, mark.of)}</small>}
    </button>
  );
}
