import type { ExamSettings } from '../../../classroom/sittings/changes';
import { useMessages } from '../../messages';
import { examMessages } from './messages';
import { fieldTime } from './time-text';

const START_CODE_LENGTH_MAX = 40;

/** When and how students may begin: the fields that a new exam and its settings have in common. */
export function SettingFields({ settings }: { settings: ExamSettings }) {
  const words = useMessages(examMessages).settings;

  return (
    <>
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
        {words.startCode}
        <input
          name="startCode"
          autoComplete="off"
          maxLength={START_CODE_LENGTH_MAX}
          defaultValue={settings.startCode}
        />
      </label>
    </>
  );
}

/** `settings` with the values of those fields. Null if the exam would close before it opens. */
export function withSettingFields(settings: ExamSettings, fields: FormData): ExamSettings | null {
  const timeIn = (name: string) => Date.parse(String(fields.get(name))) || undefined;
  const opensAt = timeIn('opensAt');
  const closesAt = timeIn('closesAt');
  if (opensAt && closesAt && closesAt <= opensAt) return null;

  const startCode = String(fields.get('startCode')).trim() || undefined;
  return { ...settings, opensAt, closesAt, startCode, isHeld: settings.isHeld && opensAt === undefined };
}
