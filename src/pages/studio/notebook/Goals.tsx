import { useState } from 'react';
import type { BuiltLab } from '../../../authoring/build/build-lab';
import type { ExerciseStep } from '../../../authoring/explicit/model';
import type { Fields } from '../../../authoring/lab-yaml';
import { entryOf } from '../../../kernel/records';
import type { Language, Translated } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import { notebookMessages } from '../../shared/notebook/messages';
import shared from '../../shared/notebook/notebook.module.css';
import { useCurrentLab } from '../../shared/notebook/use-current-lab';
import { useSettings } from '../../shared/state/settings';
import { InlineCode } from '../../shared/ui/InlineCode';
import { MoreIcon } from '../../shared/ui/icons';
import { MenuButton } from '../../shared/ui/MenuButton';
import { showFile, useDraft } from '../drafts/draft';
import { CommandGoalForm } from './CommandGoalForm';
import { changeGoals } from './grading';
import { goalsOf } from './hand-edits';
import { exerciseMessages } from './messages';
import styles from './NotebookView.module.css';

/** Every step shows goals, and lab.yaml is slow to parse. */
const parsed = new WeakMap<BuiltLab, Map<string, Fields>>();

function useGoals(): Map<string, Fields> {
  const lab = useNotebook((state) => state.lab);
  if (lab && !parsed.has(lab)) parsed.set(lab, goalsOf(lab.files));
  return (lab && parsed.get(lab)) ?? new Map();
}

function wordingOf({ text, id }: Fields, language: Language): string {
  const texts: Fields = typeof text === 'string' ? { en: text } : Object(text);
  return String(texts[language] ?? texts.en ?? texts.ko ?? id);
}

/** The goals that notice if this step is left out. */
export function StepGoals({ step: { index, reading } }: { step: ExerciseStep }) {
  const t = useMessages(exerciseMessages);
  const { notChecked } = useMessages(notebookMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const goals = useGoals();
  const isDone = useNotebook(({ stage }) => stage === 'done');
  // The last goals stay while new ones are proposed, so that the page doesn't jump under the pointer.
  const hasSameSteps = useNotebook(({ lab, exercise }) => lab?.goalsByStep.length === exercise?.steps.length);
  const ids = useNotebook(({ lab }) => lab?.goalsByStep[index]) ?? [];
  const hasEffect = useNotebook(({ results }) => results[index]?.state === 'changed');
  const values = useCurrentLab()?.uncheckedValues[index];

  if (!isDone && (!hasSameSteps || ids.length === 0)) return <p>{t.goal} …</p>;
  if (ids.length === 0) return <p className={hasEffect ? 'is-warn' : undefined}>{notChecked}</p>;

  const [first, ...others] = ids.map((id) => (
    <p key={id}>
      <span className={isDone ? 'is-good' : undefined}>{isDone ? t.goal : t.earlierGoal}</span>{' '}
      <InlineCode text={wordingOf(goals.get(id) ?? { id }, language)} />
    </p>
  ));
  return (
    <>
      {first}
      {others.length > 0 && (
        <details>
          <summary>{t.moreGoals(others.length)}</summary>
          {others}
        </details>
      )}
      {/* A file's lines have marks of their own. */}
      {values && !reading.file && (
        <p>
          <span className="is-warn">{t.notCheckedDirectly}</span> <InlineCode text={translate(values)} />
        </p>
      )}
    </>
  );
}

/** `isAsked`: the author has yet to confirm them. */
export function Goals({ isAsked }: { isAsked?: boolean }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const goals = useGoals();
  const changes = useNotebook(({ exercise }) => exercise?.settings.goals) ?? {};
  const promises = useNotebook(({ lab }) => lab?.promises) ?? [];
  const [isAdding, setAdding] = useState(false);
  const dropped = Object.entries(changes).flatMap(([id, change]) => (change === null ? [id] : []));

  return (
    <section aria-label={t.goals}>
      <header>
        <h2>{t.goals}</h2>
        <button type="button" className="quiet-button" aria-expanded={isAdding} onClick={() => setAdding(!isAdding)}>
          {t.addGoal}
        </button>
      </header>
      {isAsked && <p className="soft">{t.goalsQuestion}</p>}
      {isAdding && (
        <CommandGoalForm taken={[...goals.keys(), ...Object.keys(changes)]} close={() => setAdding(false)} />
      )}
      {goals.size === 0 && <p className="soft">{t.noGoals}</p>}
      <ul>
        {[...goals]
          .filter(([id]) => !dropped.includes(id))
          .map(([id, goal]) => (
            <Goal key={id} id={id} goal={{ ...goal, ...entryOf(changes, id) }} />
          ))}
        {promises
          .filter(({ key }) => !dropped.includes(key))
          .map(({ key, text }) => (
            <ProposedPromise key={key} id={key} text={text} />
          ))}
        {dropped.map((id) => (
          <li key={id} className={styles.row}>
            <del className="soft">{id}</del>
            <button type="button" className="quiet-button" onClick={() => changeGoals(session, { [id]: undefined })}>
              {t.restore}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function ProposedPromise({ id, text }: { id: string; text: Translated }) {
  const t = useMessages(exerciseMessages);
  const translate = useTranslate();
  const { session } = useNotebookHost();
  const actions = () => [{ label: t.remove, danger: true, run: () => changeGoals(session, { [id]: null }) }];

  return (
    <li className={styles.row}>
      <p>
        <InlineCode text={translate(text)} />
      </p>
      <MenuButton label={t.changeGoal(translate(text))} className="icon-button" items={actions}>
        <MoreIcon />
      </MenuButton>
    </li>
  );
}

function showChecks(id: string): void {
  const lines = useDraft.getState().files['lab.yaml']?.split('\n') ?? [];
  showFile({ file: 'lab.yaml', line: lines.findIndex((line) => line.endsWith(` id: ${id}`)) + 1 });
}

function Goal({ id, goal }: { id: string; goal: Fields }) {
  const t = useMessages(exerciseMessages);
  const { session } = useNotebookHost();
  const language = useSettings((settings) => settings.language);
  const [isEditing, setEditing] = useState(false);
  const wording = wordingOf(goal, language);

  const reword = (form: FormData) => {
    const text = String(form.get('text')).trim();
    if (text !== '' && text !== wording) changeGoals(session, { [id]: { text } });
    setEditing(false);
  };
  const remove = () => {
    // A goal that the author added has no proposal to suppress, or to restore.
    const stated = entryOf(session.state.exercise?.settings.goals, id) ?? {};
    const isOwn = Object.keys(goal).every((field) => field === 'id' || Object.hasOwn(stated, field));
    changeGoals(session, { [id]: isOwn ? undefined : null });
  };
  const actions = () => [
    { label: t.reword, run: () => setEditing(true) },
    { label: t.showChecks, run: () => showChecks(id) },
    { label: t.remove, danger: true, run: remove },
  ];

  return (
    <li className={styles.row}>
      {isEditing ? (
        <form action={reword}>
          {/* biome-ignore lint/a11y/noAutofocus: the author has just asked for this field */}
          <textarea name="text" autoFocus rows={3} aria-label={t.wording} defaultValue={wording} />
          <div className={shared.buttons}>
            <button type="submit" className="button">
              {t.apply}
            </button>
          </div>
        </form>
      ) : (
        <p>
          <InlineCode text={wording} />
        </p>
      )}
      <MenuButton label={t.changeGoal(wording)} className="icon-button" items={actions}>
        <MoreIcon />
      </MenuButton>
    </li>
  );
}
