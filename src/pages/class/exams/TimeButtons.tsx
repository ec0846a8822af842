import type { PropsWithChildren } from 'react';
import type { Examinee } from '../../../classroom/sittings/examinees';
import { EXAM_LIMITS } from '../../../classroom/sittings/protocol';
import type { Sitting } from '../../../classroom/sittings/sitting';
import { useMessages } from '../../messages';
import { ChangeButton } from './ChangeButton';
import { FixedGradeWarning } from './FixedGradeWarning';
import { examMessages } from './messages';

/** Without `examinee`, the change is for everybody. */
interface Target {
  readonly lab: string;
  readonly examinee?: Examinee;
}

function MinutesField({ least }: { least: number }) {
  const words = useMessages(examMessages);
  return (
    <label>
      {words.minutes}
      <input
        type="number"
        name="minutes"
        required
        min={least}
        max={EXAM_LIMITS.minutes}
        defaultValue={10}
        data-autofocus
      />
    </label>
  );
}

const minutesIn = (fields: FormData) => Number(fields.get('minutes'));

/** `given` is the extra time so far, in minutes. */
export function ExtraTimeButton({ lab, examinee, given }: Target & { given: number }) {
  const words = useMessages(examMessages).extraTime;
  return (
    <ChangeButton
      lab={lab}
      label={examinee ? words.one : words.all}
      name={examinee?.name}
      submitLabel={words.add}
      action={(fields) => ({ kind: 'extra-time', student: examinee?.id, minutes: minutesIn(fields) })}
    >
      <MinutesField least={-Math.min(given, EXAM_LIMITS.minutes)} />
      <p>
        {words.about} {given > 0 && words.soFar(given)}
      </p>
    </ChangeButton>
  );
}

export function CollectButton({ lab, examinee, children }: PropsWithChildren<Target>) {
  const words = useMessages(examMessages).collect;
  return (
    <ChangeButton
      lab={lab}
      label={examinee ? words.one : words.all}
      name={examinee?.name}
      action={() => ({ kind: 'collect', student: examinee?.id })}
    >
      <p>{examinee ? words.aboutOne : words.aboutAll}</p>
      {children}
    </ChangeButton>
  );
}

export function ReopenButton({
  sitting: { lab, student, number },
  examinee,
}: {
  sitting: Sitting;
  examinee: Examinee;
}) {
  const words = useMessages(examMessages).reopen;
  return (
    <ChangeButton
      lab={lab}
      label={words.title}
      name={examinee.name}
      action={(fields) => ({ kind: 'reopen', student, number, minutes: minutesIn(fields) })}
    >
      <MinutesField least={1} />
      <p>{words.about}</p>
      <FixedGradeWarning examinee={examinee} />
    </ChangeButton>
  );
}
