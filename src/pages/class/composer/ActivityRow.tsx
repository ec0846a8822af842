import { SKILLS } from '../../../course/skills';
import type { Activity } from '../../../course/syllabus/model';
import type { ActivityEntry } from '../../../course/syllabus/schema';
import { useMessages, useTranslate } from '../../messages';
import { kindOfActivity } from '../../shared/activity-kind';
import { activityMessages } from '../../shared/activity-messages';
import { catalogueMessages } from '../../student/catalogue/messages';
import { type Edit, moveActivity } from './draft';
import { composerMessages } from './messages';

interface Props {
  readonly activity: Activity;
  readonly entry: ActivityEntry;
  readonly day: number;
  readonly index: number;
  readonly edit: Edit;
}

export function ActivityRow({ activity, entry, day, index, edit }: Props) {
  const t = useMessages(composerMessages);
  const { kinds } = useMessages(activityMessages);
  const { difficulty } = useMessages(catalogueMessages);
  const translate = useTranslate();
  const title = translate(activity.title);
  const isOwn = activity.kind === 'lab' && activity.files !== undefined;
  const replace = (...entries: ActivityEntry[]) =>
    edit(({ file }) => file.days[day]?.activities.splice(index, 1, ...entries));
  const setting = (
    value: string,
    choices: readonly (readonly [string, string])[],
    fields: (value: string) => object,
  ) => (
    <select
      aria-label={t.option(title)}
      value={value}
      onChange={({ target }) => replace({ ...entry, ...fields(target.value) })}
    >
      {choices.map(([choice, name]) => (
        <option key={choice} value={choice}>
          {name}
        </option>
      ))}
    </select>
  );
  const button = (label: string, sign: string, run: () => void) => (
    <button type="button" className="quiet-button" aria-label={label} title={label} onClick={run}>
      {sign}
    </button>
  );
  const skills = SKILLS.map((skill) => [skill.id, translate(skill.title)] as const);
  return (
    <li>
      <small className="composer-kind">{kinds[kindOfActivity(activity)]}</small>
      <span>
        {title} {isOwn && <small>({t.own})</small>}
      </span>
      {activity.exercises && <small>{t.exercises(activity.exercises.length)}</small>}
      {'lab' in entry &&
        !activity.exercises &&
        (isOwn
          ? setting(entry.skills?.[0] ?? '', [['', t.noSkill], ...skills], (id) => ({ skills: id ? [id] : undefined }))
          : setting(entry.mode ?? 'guided', Object.entries(t.modes), (mode) => ({ mode })))}
      {'drills' in entry &&
        setting(entry.difficulty ?? 'beginner', Object.entries(difficulty), (level) => ({ difficulty: level }))}
      {button(t.up(title), '↑', () => edit((draft) => moveActivity(draft, day, index, -1)))}
      {button(t.down(title), '↓', () => edit((draft) => moveActivity(draft, day, index, 1)))}
      {button(t.remove(title), '×', () => replace())}
    </li>
  );
}
