import { useMessages } from '../../messages';
import { Dialog } from '../../shared/ui/Dialog';
import { composerMessages } from './messages';

interface Props {
  /** Of the course that was opened. */
  readonly title: string;
  readonly append: () => void;
  readonly replace: () => void;
  readonly close: () => void;
}

/** Asks what becomes of the present course when another is opened. */
export function AppendDialog({ title, append, replace, close }: Props) {
  const t = useMessages(composerMessages).opened;
  const choose = (choice: () => void) => () => {
    close();
    choice();
  };
  return (
    <Dialog title={title} close={close}>
      <p>{t.about}</p>
      <div className="dialog-buttons">
        <button type="button" className="button" onClick={choose(replace)}>
          {t.replace}
        </button>
        <button type="button" className="button primary" data-autofocus onClick={choose(append)}>
          {t.append}
        </button>
      </div>
    </Dialog>
  );
}
