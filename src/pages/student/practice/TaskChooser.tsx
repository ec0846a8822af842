import { SKILLS } from '../../../course/skills';
import { useMessages, useTranslate } from '../../messages';
import { useTaskAttempts } from '../tasks/attempts';
import { openNewTask } from '../tasks/open-task';
import { useKinds } from '../tasks/use-kinds';
import { practiceMessages } from './messages';

export function TaskChooser() {
  const t = useMessages(practiceMessages).task;

  return (
    <>
      <p>{t.drawn}</p>
      <div className="drill-actions practice-start">
        <button type="button" className="button primary large" onClick={() => void openNewTask({})}>
          {t.start}
        </button>
      </div>
      <details className="practice-more">
        <summary>{t.choose}</summary>
        <KindList />
      </details>
    </>
  );
}

function KindList() {
  const t = useMessages(practiceMessages);
  const translate = useTranslate();
  const { kinds } = useKinds();
  const attempts = useTaskAttempts(({ tasks }) => tasks);

  if (kinds.length === 0) return <span className="spinner site-waiting" role="status" aria-label={t.task.loading} />;

  const resultOf = (id: string) => {
    const last = attempts.findLast(({ kind, outcome }) => kind === id && outcome !== 'open');
    if (!last) return undefined;
    if (last.outcome === 'failed') return t.task.results.failed;
    return last.isHinted ? t.task.results.hinted : t.task.results.unaided;
  };
  const groups = SKILLS.map((skill) => ({ skill, own: kinds.filter((kind) => kind.skill === skill.id) }));

  return (
    <div className="task-kinds">
      {groups
        .filter(({ own }) => own.length > 0)
        .map(({ skill, own }) => (
          <section key={skill.id}>
            <h2>{translate(skill.title)}</h2>
            {own.map(({ id, title, minutes }) => (
              <button key={id} type="button" onClick={() => void openNewTask({ kind: id })}>
                {translate(title)} <small>{resultOf(id) ?? t.minutes(minutes)}</small>
              </button>
            ))}
          </section>
        ))}
    </div>
  );
}
