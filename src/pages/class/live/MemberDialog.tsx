import { groupedCode, type Member } from '../../../classroom/live/protocol';
import { useMessages } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { DeleteButton } from '../DeleteButton';
import { removeStudent } from './actions';
import { monitorMessages } from './messages';

export function MemberDialog({ student, close }: { student: Member; close: () => void }) {
  const words = useMessages(monitorMessages);
  return (
    <Dialog title={student.name} close={close}>
      <p>{words.aboutCode}</p>
      {/* Closed at first, since the page may be on a projector. */}
      <details>
        <summary>{words.code}</summary>
        <code>{groupedCode(student)}</code>
      </details>
      <div className="dialog-buttons">
        <DeleteButton label={words.remove} warning={words.removeText} onDelete={() => removeStudent(student.id)} />
      </div>
    </Dialog>
  );
}
