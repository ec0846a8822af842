import { type ExamAction, NEW_EXAM_SETTINGS, rulesOf } from '../../../classroom/sittings/changes';
import type { ExamOverview } from '../../../classroom/sittings/overview';
import { EXAM_LIMITS } from '../../../classroom/sittings/protocol';
import { useMessages } from '../../messages';
import { ChangeButton } from './ChangeButton';
import { availabilityOf, isTimed } from './exam-state';
import { examMessages } from './messages';
import { SettingFields, withSettingFields } from './SettingFields';

export function SettingsButton({ exam, now }: { exam: ExamOverview; now: number }) {
  const words = useMessages(examMessages).settings;
  const settings = isTimed(exam) ? rulesOf(exam.changes).settings : NEW_EXAM_SETTINGS;

  function actionOf(fields: FormData): ExamAction | string {
    // Clearing the opening time must not open the exam.
    const isHeld = settings.isHeld || availabilityOf(exam, now) === 'upcoming';
    const entered = withSettingFields({ ...settings, isHeld }, fields);
    if (!entered) return words.closesFirst;

    const minutes = Number(fields.get('minutes')) || undefined;
    if (!minutes && !exam.ownMinutes && (entered.opensAt || entered.closesAt || exam.sittings.length > 0))
      return words.needsLimit;

    const sittings = Number(fields.get('sittings'));
    return {
      kind: 'settings',
      settings: { ...entered, minutes, sittings, needsApproval: fields.has('needsApproval') },
    };
  }

  return (
    <ChangeButton lab={exam.lab} label={words.title} submitLabel={words.save} action={actionOf}>
      <SettingFields settings={settings} />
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
      <label>
        {words.needsApproval}
        <input type="checkbox" name="needsApproval" defaultChecked={settings.needsApproval} />
      </label>
      <p>{words.about}</p>
    </ChangeButton>
  );
}
