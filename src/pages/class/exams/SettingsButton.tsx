import { type ExamAction, rulesOf } from '../../../classroom/sittings/changes';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import { EXAM_LIMITS } from '../../../classroom/sittings/protocol';
import { useMessages } from '../../messages';
import { ChangeButton } from './ChangeButton';
import { examMessages } from './messages';
import { fieldTime } from './time-text';

export function SettingsButton({ exam }: { exam: ExamOverview }) {
  const words = useMessages(examMessages).settings;
  const { settings } = rulesOf(exam.changes);

  function actionOf(fields: FormData): ExamAction | string {
    const timeIn = (name: string) => Date.parse(String(fields.get(name))) || undefined;
    const opensAt = timeIn('opensAt');
    const closesAt = timeIn('closesAt');
    if (opensAt && closesAt && closesAt <= opensAt) return words.closesFirst;

    const minutes = Number(fields.get('minutes')) || undefined;
    if (!minutes && !exam.ownMinutes && (opensAt || closesAt || exam.sittings.length > 0)) return words.needsLimit;

    return { kind: 'settings', settings: { minutes, opensAt, closesAt, sittings: Number(fields.get('sittings')) } };
  }

  return (
    <ChangeButton lab={exam.lab} label={words.title} submitLabel={words.save} action={actionOf}>
      {(['opensAt', 'closesAt'] as const).map((name) => (
        <label key={name}>
          {words[name]}
          <input
            type="datetime-local"
            name={name}
            min="2000-01-01T00:00"
            max="9000-01-01T00:00"
            defaultValue={fieldTime(settings[name])}
          />
        </label>
      ))}
      <label>
        {words.minutes}
        <input
          type="number"
          name="minutes"
          min={1}
          max={EXAM_LIMITS.minutes}
          placeholder={exam.ownMinutes?.toString()}
          defaultValue={settings.minutes}
        />
      </label>
      <label>
        {words.sittings}
        <input
          type="number"
          name="sittings"
          required
          min={1}
          max={EXAM_LIMITS.sittings}
          defaultValue={settings.sittings}
        />
      </label>
      <p>{words.about}</p>
    </ChangeButton>
  );
}
