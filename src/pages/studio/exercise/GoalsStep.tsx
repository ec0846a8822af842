import { useCallback, useState } from 'react';
import { EXERCISE_FILE } from '../../../authoring/explicit/model';
import { uniqueId } from '../../../authoring/lab-yaml';
import { gradableLab } from '../../../authoring/partial-lab';
import type { OwnCheck, RowPicture, Scenario } from '../../../authoring/scenario/model';
import { promptFor } from '../../../authoring/script-text';
import { entryOf } from '../../../kernel/records';
import { asTranslated } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import { Notes } from '../../shared/notebook/Notes';
import shared from '../../shared/notebook/notebook.module.css';
import { useDraft } from '../drafts/draft';
import { AddCheck } from '../scenario/AddCheck';
import { OpenDemands } from '../scenario/OpenDemands';
import { RemoveButton } from '../scenario/RemoveButton';
import { useStepMessages } from '../scenario/use-step-messages';
import { Watch } from '../scenario/Watch';
import { buildAgain, useDraftSession } from './draft-session';
import styles from './exercise.module.css';
import { GoalRow } from './GoalRow';
import { changeGoal, setListed } from './grading';
import { exerciseMessages } from './messages';
import { Sheet } from './Sheet';

/** The goals and promises that the exercise's commands achieve, and all that they leave unchecked. */
export function GoalsStep({ scenario }: { scenario: Scenario }) {
  const t = useMessages(exerciseMessages);
  const { addCheck } = useStepMessages();
  const { session } = useNotebookHost();
  const lab = useNotebook((state) => state.lab);
  const {
    goals = {},
    accepted = [],
    broken = [],
    nodes = [],
  } = useNotebook(({ exercise }) => exercise?.settings) ?? {};
  const isBuiltDifferently = useDraftSession((draft) => draft.isBuiltDifferently);
  const [opened, open] = useState<RowPicture | 'check'>();
  const close = useCallback(() => open(undefined), []);
  if (isBuiltDifferently || !lab) return <KeptGoals />;

  const proposed = [...lab.proposals, ...lab.offers].map(({ key }) => key);
  const own = Object.entries(goals).flatMap(([key, goal]) =>
    goal && !proposed.includes(key) ? { key, text: asTranslated(key) } : [],
  );
  const offers = lab.offers.flatMap(({ key, text }) => {
    const isTaken = Boolean(entryOf(goals, key));
    if (!isTaken && lab.proposals.some((goal) => goal.text.en === text.en)) return [];
    return { key, text, isTaken, toggle: () => changeGoal(session, key, isTaken ? undefined : {}) };
  });

  const add = ({ text, command, on }: OwnCheck) => {
    const succeeds = (typeof on === 'string' ? nodes : [on.machine]).map((name) => promptFor(name, 'root') + command);
    changeGoal(session, uniqueId('added', [...proposed, ...Object.keys(goals)]), { text, succeeds });
  };

  const groups: OwnCheck['on'][] = nodes.length > 1 ? ['nodes'] : [];
  if (opened === 'check') return <AddCheck groups={groups} machines={session.state.machines} add={add} close={close} />;
  if (opened) return <Watch scenario={scenario} fault={opened} close={close} />;

  const tools = (
    <button type="button" className="button" onClick={() => open('check')}>
      {addCheck}
    </button>
  );

  return (
    <Sheet title={t.goalsQuestion} tools={tools}>
      <Notes notes={lab.problems} source={lab.files[EXERCISE_FILE]} areErrors />
      {[...new Set([...lab.broken, ...broken])].map((name) => (
        <label key={name} className={shared.note}>
          <input
            type="checkbox"
            checked={broken.includes(name)}
            onChange={({ target }) => setListed(session, 'broken', name, target.checked)}
          />{' '}
          {t.meantToFail(name)}
        </label>
      ))}
      <ul className={styles.goals} aria-label={t.goals}>
        {[...lab.proposals, ...own].map((goal) => (
          <GoalRow key={goal.key} goal={goal} isOwn={!proposed.includes(goal.key)} watch={open} />
        ))}
      </ul>
      {accepted.map((script, at) => (
        <details key={script}>
          <summary>{t.accepted(at + 1)}</summary>
          <code>{script}</code>
          <RemoveButton name={t.accepted(at + 1)} remove={() => setListed(session, 'accepted', script, false)} />
        </details>
      ))}
      <OpenDemands offers={offers}>
        <Notes notes={lab.notes} source={lab.files[EXERCISE_FILE]} />
      </OpenDemands>
    </Sheet>
  );
}

/** What an earlier release built. Its goals can be changed once this one has built them. */
function KeptGoals() {
  const t = useMessages(exerciseMessages);
  const translate = useTranslate();
  const { session } = useNotebookHost();
  const lab = gradableLab(useDraft((draft) => draft.files));
  const texts = [...(lab?.goals ?? []).map(({ text }) => text), ...(lab?.exam ?? []).map(({ title }) => title)];

  const tools = (
    <button type="button" className="button" onClick={() => buildAgain(session)}>
      {t.buildAgain}
    </button>
  );

  return (
    <Sheet title={t.goals} tools={tools}>
      <p>{t.builtDifferently}</p>
      <ul aria-label={t.goals}>
        {[...new Set(texts.map(translate))].map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </Sheet>
  );
}
