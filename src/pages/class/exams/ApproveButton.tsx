import { gradebookMessages } from '../../../classroom/gradebook/messages';
import type { Examinee } from '../../../classroom/sittings/examinees';
import { useMessages } from '../../messages';
import { ChangeButton } from './ChangeButton';
import { examMessages } from './messages';

export function ApproveButton({ lab, examinees }: { lab: string; examinees: readonly Examinee[] }) {
  const words = useMessages(examMessages).approve;
  const { unlisted } = useMessages(gradebookMessages);
  const unlistedNames = examinees.flatMap(({ name, isUnlisted }) => (isUnlisted ? name : []));

  return (
    <ChangeButton
      lab={lab}
      label={examinees.length > 1 ? words.all : words.one}
      action={() => ({ kind: 'approve', students: examinees.map(({ id }) => id) })}
    >
      <p>
        <b>{examinees.map(({ name }) => name).join(', ')}</b>
      </p>
      {unlistedNames.length > 0 && (
        <p className="is-warn">
          {unlisted}: {unlistedNames.join(', ')}
        </p>
      )}
      <p>{words.about}</p>
    </ChangeButton>
  );
}
