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
import { goTo, useChapter } from './place';
import { QuestionCard } from './QuestionCard';

export function ChapterPage({ entry }: { entry: Entry }) {
  const words = useMessages(courseMessages);
  const translate = useTranslate();
  const { after, text, explainers } = useChapter(entry);
  const at = ENTRIES.indexOf(entry);
  const [previous, next] = [ENTRIES[at - 1], ENTRIES[at + 1]];
  const firstCommands = text.find((block) => 'type' in block);
  return (
    <>
      {text.map((block) =>
        'type' in block ? (
          <div key={block.type}>
            {block === firstCommands && <Machines after={after} />}
            <Commands script={block.type} />
          </div>
        ) : (
          <Markdown key={block.en} text={translate(block)} />
        ),
      )}
      <h3>{words.explainer}</h3>
      <p className="course-note">{words.apart}</p>
      {explainers.map((explainer) => (
        <ExplainerCard key={explainer.id} explainer={explainer} />
      ))}
      <h3>{words.questions}</h3>
      {explainers.map((explainer) => (
        <QuestionCard key={explainer.id} explainer={explainer} />
      ))}
      {entry.labs.length > 0 && <h3>{words.labs}</h3>}
      {entry.labs.map((id) => (
        <LabRow key={id} id={id} />
      ))}
      <nav className="course-neighbours" aria-label={words.neighbours}>
        <button type="button" className="button" onClick={() => goTo(previous ?? 'contents')}>
          ← {previous ? translate(previous.title) : words.pages.contents}
        </button>
        <button type="button" className="button primary" onClick={() => goTo(next ?? 'strengths')}>
          {next ? translate(next.title) : words.pages.strengths} →
        </button>
      </nav>
    </>
  );
}

function Machines({ after }: { after: string }) {
  const words = useMessages(courseMessages);
  // Chapters share start worlds: its name alone doesn't say that another chapter hasn't changed it.
  const [asked, setAsked] = useState(false);
  const preparing = useSession((session) => session.preparing);
  const isThere = useSession(({ view }) => view.world === `after-${after}`);
  const prepare = () => {
    setAsked(true);
    if (!preparing) act.openChapter(after);
  };
  return (
    <div className="course-machines">
      <button type="button" className="button" aria-disabled={preparing} onClick={prepare}>
        {words.machines}
      </button>
      <output className="course-note">
        {preparing ? words.preparing : asked && isThere ? words.prepared : words.machinesNote}
      </output>
    </div>
  );
}

function LabRow({ id }: { id: string }) {
  const words = useMessages(courseMessages);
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
      {mark?.done && <small className="is-good">✓ {mark.examPassed ? words.examPassed : words.finished}</small>}
      {mark?.done === false && <small className="course-note">{words.goals(mark.met, mark.of)}</small>}
    </button>
  );
}
