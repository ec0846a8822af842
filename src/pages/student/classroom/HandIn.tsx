import { useState } from 'react';
import { refusalText } from '../../../classroom/roster/refusal-messages';
import type { HandedIn } from '../../../engine/class/hand-in';
import { isSlides } from '../../../engine/steps/whereabouts';
import { awaitsGrading } from '../../../lab/grading/display';
import { fullPointsReason } from '../../../lab/grading/full-points';
import { isFullMarks } from '../../../lab/grading/grade';
import { useMessages, useTranslate } from '../../messages';
import { download } from '../../shared/files/download';
import { showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { copyText } from '../../shared/terminals/clipboard';
import { isImported } from '../lab/import-state';
import { UngradedWork } from '../lab/UngradedWork';
import { SaveAllButton } from '../portfolio/SaveAllButton';
import { askClass } from './ask';
import { EarlierScore } from './EarlierScore';
import { gradeMessages } from './grade-messages';
import { Delivery } from './live/Delivery';
import { useLive } from './live/membership';
import { outbox } from './live/outbox';
import { classroomMessages } from './messages';
import { useName } from './name';
import './class.css';

/** The work in the open lab as a file or a code for the instructor. */
export default function HandIn() {
  const words = useMessages(classroomMessages).handIn;
  const lab = useSession((session) => session.view.lab?.id);
  const obstacle = useSession(({ view }) => {
    if (!view.lab) return 'noLab';
    if (isSlides(view.labs, view.lab.id)) return 'slides';
    return awaitsGrading(view.lab) ? 'unfinished' : null;
  });
  return (
    <section className="class-panel hand-in" aria-label={words.title}>
      {obstacle ? <p className="empty">{words[obstacle]}</p> : <Form key={lab} />}
      <div>
        <SaveAllButton />
      </div>
    </section>
  );
}

interface Made extends HandedIn {
  readonly name: string;
  readonly actions: number;
  readonly isForServer: boolean;
}

function Form() {
  const words = useMessages(classroomMessages).handIn;
  const { name, id } = useName();
  const isInClass = useLive(({ member }) => member !== null);
  const isOver = useSession(({ view }) => view.lab?.isOver);
  const [made, setMade] = useState<Made | 'making' | null>(null);
  const make = async () => {
    if (made === 'making') return;
    setMade('making');
    const { actions } = useSession.getState();
    // The store is only written on a change, and the name may be from an earlier release.
    useName.setState({ id });
    const handed = await askClass('handIn', name, true, id).catch(showError);
    if (handed && isInClass) await outbox.add({ sender: id, text: handed.file });
    setMade(handed ? { ...handed, name, actions, isForServer: isInClass } : null);
  };
  return (
    <>
      <p>{words.about}</p>
      {!isOver && <UngradedWork />}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void make();
        }}
      >
        <label>
          {words.name}
          <input
            required
            readOnly={isInClass}
            pattern=".*\S.*"
            maxLength={100}
            autoComplete="name"
            value={name}
            onChange={({ target }) => useName.setState({ name: target.value })}
          />
        </label>
        <button type="submit" className="button primary">
          {words.make}
        </button>
      </form>
      <div role="status">
        {made === 'making' ? (
          <p className="status-wait">
            <span className="spinner" /> {words.making}
          </p>
        ) : (
          made?.name === name && <Standing made={made} />
        )}
        {made !== 'making' && made?.isForServer && <Delivery file={made.file} />}
      </div>
      {made !== 'making' && made?.name === name && <Copies made={made} />}
    </>
  );
}

function Standing({ made: { file, score, refused, actions } }: { made: Made }) {
  const words = useMessages(classroomMessages).handIn;
  const language = useSettings((settings) => settings.language);
  const grading = useMessages(gradeMessages);
  const isStale = useSession((session) => session.actions > actions);
  const hasPassMark = useSession(({ view }) => view.lab?.passMark !== undefined);
  if (refused?.reason === 'unverified') {
    return (
      <p>
        <span className="is-warn">{words.score(score.points, score.of)}</span> {words.unverified(refused.about)}
      </p>
    );
  }
  if (refused && refused.reason !== 'time') {
    return (
      <p>
        <span className="is-bad">{words.refused}</span> {refusalText(refused, language)} {words.cure}
      </p>
    );
  }

  const verdict = hasPassMark ? words.mark(score.passed) : score.passed ? words.passed : words.open;
  return (
    <p>
      <span className={score.passed ? 'is-good' : 'is-warn'}>{words.score(score.points, score.of)}</span>{' '}
      {fullPointsReason(score)?.[language] ?? verdict} {!isFullMarks(score) && `${grading.handedIn} `}
      {!isFullMarks(score) && !refused && <EarlierScore file={file} />}
      {refused ? words.slow : words.replays} {isStale && <span className="is-warn">{words.stale}</span>}
    </p>
  );
}

function Copies({ made: { lab, name, file, code } }: { made: Made }) {
  const words = useMessages(classroomMessages).handIn;
  const [copied, setCopied] = useState(false);
  const translate = useTranslate();
  // The studio gives a lab a random id.
  const title = useSession(({ view }) => view.labs.find(({ id }) => id === view.labId && isImported(id))?.title);
  const stem = `${title ? translate(title) : lab} ${name}`.trim().replace(/[^\p{L}\p{N}]+/gu, '-');
  const fileName = `${stem}.result.json`;
  return (
    <>
      <div className="class-buttons">
        <button
          type="button"
          className="button hand-in-save"
          onClick={() => download(fileName, file, 'application/json')}
        >
          {words.save}
        </button>
        <button type="button" className="button" onClick={async () => setCopied(await copyText(code))}>
          {copied ? words.copied : words.copy}
        </button>
      </div>
      <label>
        {words.code(code.length)}
        <textarea readOnly rows={8} value={code} onFocus={({ target }) => target.select()} />
      </label>
    </>
  );
}
