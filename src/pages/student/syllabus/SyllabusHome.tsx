import { type ReactNode, useRef, useState } from 'react';
import type { Activity, Syllabus } from '../../../course/syllabus/model';
import { useMessages, useTranslate } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useName } from '../classroom/name';
import { NextStep } from '../next/NextStep';
import { WorkButtons } from '../portfolio/WorkButtons';
import { WithMarks } from '../site/WithMarks';
import { syllabusMessages } from './messages';
import { openActivity } from './open-activity';
import { Schedule } from './Schedule';
import { leaveSyllabus, useSyllabus } from './state';
import './syllabus.css';

/** The home page of a learner who follows an instructor's course. */
export default function SyllabusHome({ syllabus, children }: { syllabus: Syllabus; children?: ReactNode }) {
  const t = useMessages(syllabusMessages);
  const translate = useTranslate();
  const name = useName((sender) => sender.name.trim());
  const isSaved = useSyllabus((state) => state.isSaved);
  const [isRenaming, setRenaming] = useState(false);
  const nameForm = useRef<HTMLFormElement>(null);
  const open = (activity: Activity) => {
    // A name that was typed but not confirmed counts, and the browser points at a missing one.
    nameForm.current?.requestSubmit();
    if (useName.getState().name.trim()) openActivity(activity, syllabus).catch(showError);
  };
  return (
    <div className="site-content syllabus">
      <div>
        <h1>{translate(syllabus.title)}</h1>
        {!isSaved && <p className="is-warn">{t.notKept}</p>}
        {name === '' || isRenaming ? (
          <form
            ref={nameForm}
            className="syllabus-name"
            onSubmit={(event) => {
              event.preventDefault();
              useName.setState({ name: String(new FormData(event.currentTarget).get('name')).trim() });
              setRenaming(false);
            }}
          >
            <label>
              {t.name}
              <input name="name" required pattern=".*\S.*" maxLength={100} autoComplete="name" defaultValue={name} />
            </label>
            <p className="site-note">{t.nameNote}</p>
            <button type="submit" className="button primary">
              {t.start}
            </button>
          </form>
        ) : (
          <NextStep />
        )}
        <WorkButtons />
        {children}
        <details className="syllabus-learner site-note">
          <summary>{name ? t.workingAs(name) : `${t.leave}…`}</summary>
          <div className="work-buttons">
            {name && (
              <button type="button" className="button" onClick={() => setRenaming(true)}>
                {t.rename}
              </button>
            )}
            <button type="button" className="button" onClick={() => void leaveSyllabus()}>
              {t.leave}
            </button>
          </div>
          {t.leaveNote}
        </details>
      </div>
      <WithMarks>
        <Schedule syllabus={syllabus} open={open} />
      </WithMarks>
    </div>
  );
}
