import { useEffect, useState } from 'react';
import { refusalText } from '../../../classroom/roster/refusal-messages';
import { TEXT_MAX } from '../../../engine/class/code-text';
import type { Scene } from '../../../engine/class/lecture';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { act, showError } from '../../shared/state/actions';
import { useSettings } from '../../shared/state/settings';
import { copyText } from '../../shared/terminals/clipboard';
import { differenceMessages } from '../timeline/difference-messages';
import { RUN_MAX } from '../timeline/share';
import { askClass } from './ask';
import { follow, goToStep, stopFollowing, useFollowing } from './following';
import { classroomMessages } from './messages';
import { sceneText } from './scene-text';
import './class.css';

/** A student's cluster opens in the same panel, in other words. */
function useWords() {
  const { follow, studentCopy } = useMessages(classroomMessages);
  return useFollowing(({ student }) => student === null) ? follow : { ...follow, ...studentCopy };
}

/** A lecturer's run, step by step beside one's own machines. */
export default function Follow() {
  const words = useWords();
  const { scenes, student } = useFollowing();
  return (
    <section className="class-panel follow" aria-label={words.title}>
      {student && <strong>{words.copyOf(student)}</strong>}
      {scenes ? (
        <Steps scenes={scenes} />
      ) : (
        <>
          <Opening />
          {student === null && <Recording />}
        </>
      )}
    </section>
  );
}

function Opening() {
  const words = useWords();
  const language = useSettings((settings) => settings.language);
  const { playing, refused } = useFollowing();
  if (playing)
    return (
      <p role="status" className="status-wait">
        <span className="spinner" /> {words.playing}
      </p>
    );
  return (
    <>
      <p>{words.about}</p>
      <form action={(form) => void follow(String(form.get('link')))}>
        <label>
          {words.given}
          <input name="link" required autoComplete="off" />
        </label>
        <button type="submit" className="button primary">
          {words.open}
        </button>
      </form>
      <label>
        {words.file}
        <input type="file" onChange={({ target }) => void target.files?.[0]?.slice(0, TEXT_MAX).text().then(follow)} />
      </label>
      {refused && (
        <p role="alert" className="is-bad">
          {refusalText(refused, language)}
        </p>
      )}
    </>
  );
}

function Recording() {
  const words = useWords();
  const language = useSettings((settings) => settings.language);
  const [said, say] = useState('');
  const record = async (asLink: boolean) => {
    const answer = await askClass('record');
    if ('refused' in answer) return say(refusalText(answer.refused, language));
    const link = `${location.href.replace(/#.*/, '')}#follow=${answer.code}`;
    const fits = link.length <= RUN_MAX;
    if (asLink && fits && (await copyText(link))) return say(words.copied);
    download('quorate-lecture.txt', `${answer.code}\n`, 'text/plain');
    say(asLink && !fits ? words.tooLong : '');
  };
  return (
    <>
      <h2>{words.lecturer}</h2>
      <p>{words.recordAbout}</p>
      <div className="class-buttons">
        <button type="button" className="button" onClick={() => record(true).catch(showError)}>
          {words.copy}
        </button>
        <button type="button" className="button" onClick={() => record(false).catch(showError)}>
          {words.save}
        </button>
      </div>
      <p role="status">{said}</p>
    </>
  );
}

function Steps({ scenes }: { scenes: readonly Scene[] }) {
  const words = useWords();
  const at = useFollowing((following) => following.at);
  const difference = useFollowing((following) => following.difference);
  const language = useSettings((settings) => settings.language);
  const scene = scenes[at - 1];
  const takeOver = () => askClass('takeOver', at).then(() => act.watchTrial(null), showError);
  return (
    <>
      {difference && <p className="is-warn">{differenceMessages[language].notice(difference)}</p>}
      <div className="class-buttons follow-place">
        <button type="button" className="button" aria-disabled={at === 0} onClick={() => goToStep(at - 1)}>
          {words.back}
        </button>
        <b role="status">{words.place(at, scenes.length)}</b>
        <button
          type="button"
          className="button primary"
          aria-disabled={at === scenes.length}
          onClick={() => goToStep(at + 1)}
        >
          {words.next}
        </button>
      </div>
      {scene ? <Shown key={at} scene={scene} /> : <p>{words.start}</p>}
      <h2>{words.steps}</h2>
      <ol className="follow-steps">
        {[...scenes.entries()].map(([number, { machine, text }]) => (
          <li key={number}>
            <button type="button" aria-current={number + 1 === at && 'step'} onClick={() => goToStep(number + 1)}>
              <b>{machine ?? words.fault}</b> {text}
            </button>
          </li>
        ))}
      </ol>
      <div className="class-buttons">
        <button type="button" className="button" onClick={takeOver}>
          {words.takeOver}
        </button>
        <button type="button" className="button" onClick={stopFollowing}>
          {words.close}
        </button>
      </div>
      <small>{words.takeOverAbout}</small>
    </>
  );
}

function Shown({ scene }: { scene: Scene }) {
  const words = useWords();
  const [text, setText] = useState('');
  useEffect(() => void sceneText(scene).then(setText), [scene]);
  if (scene.machine === null)
    return (
      <p className="is-bad">
        {words.fault}: {scene.text}
      </p>
    );
  return (
    <>
      <CommandLine machine={scene.machine} text={scene.text} />
      {text && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard
        <section className="follow-output" tabIndex={0} aria-label={words.output}>
          {text}
        </section>
      )}
    </>
  );
}
