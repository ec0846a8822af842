import { useCallback, useEffect, useRef, useState } from 'react';
import { WRITE_MODES } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { Choice } from './Choice';
import { useNotebookHost } from './context';
import { MachineChoice } from './MachineChoice';
import { notebookMessages } from './messages';
import styles from './notebook.module.css';
import { usePendingEdit } from './pending-edits';
import { copiesOpenedFile, fieldsOfStep, type StepFields } from './step-fields';

interface Props {
  readonly label: string;
  readonly initial: StepFields;
  /** The number of steps that come before it. */
  readonly position: number;
  readonly hasInput?: boolean;
  /** It starts from the file as those steps leave it. */
  readonly opensFile?: boolean;
  readonly apply: (fields: StepFields) => void;
  readonly close: () => void;
}

const ROWS_MAX = 16;

/** Takes a step's commands, or a file's text. */
export function FieldsForm({ label, initial, position, hasInput, opensFile, apply, close }: Props) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const [missing, setMissing] = useState<string>();
  const [differing, setDiffering] = useState<string[]>([]);
  const [fields, setFields] = useState(initial);
  usePendingEdit(JSON.stringify(fields) !== JSON.stringify(initial));
  const textField = useRef<HTMLTextAreaElement>(null);
  useEffect(() => textField.current?.focus(), []);

  const set = (changes: Partial<StepFields>) => setFields({ ...fields, ...changes });
  const bind = (name: 'text' | 'user' | 'input' | 'file') => ({
    value: fields[name],
    spellCheck: false,
    onChange: ({ target }: { target: { value: string } }) => set({ [name]: target.value }),
  });

  const openFile = useCallback(
    async ({ file, text: typed, machines: [machine = ''] }: StepFields) => {
      const text = await session.fileBefore(position, machine, file.trim());
      if (text === undefined) return setMissing(file);

      setMissing(undefined);
      // The file waits for the steps that are playing, and the author may have begun to type.
      setFields((now) =>
        now.content === 'file' && now.text === typed ? { ...now, text, write: 'replace', opened: { file, text } } : now,
      );
    },
    [session, position],
  );
  useEffect(() => {
    if (opensFile) void openFile(initial);
  }, [opensFile, openFile, initial]);

  const submit = async () => {
    const others: string[] = [];
    for (const machine of copiesOpenedFile(fields) ? fields.machines : [])
      if ((await session.fileBefore(position, machine, fields.file.trim())) !== fields.opened?.text)
        others.push(machine);

    setDiffering(others);
    if (others.length > 0) return;

    apply(fields);
    close();
  };

  // "The same on web2, but with…" is quickest to supply from a copy.
  const previous = session.state.exercise?.steps.findLast(
    ({ index, reading }) => index < position && reading.action !== 'show',
  );

  return (
    <form className={styles.stepForm} aria-label={label} action={submit}>
      <div className={styles.buttons}>
        <Choice
          label={t.content}
          values={['commands', 'file']}
          names={t.contents}
          chosen={fields.content}
          choose={(content) =>
            set({ content, ...(fields.opened && content === 'commands' && { text: '', opened: undefined }) })
          }
        />
        <MachineChoice chosen={fields.machines} choose={(machines) => set({ machines })} />
        {previous && fields.text === '' && (
          <button type="button" className="quiet-button" onClick={() => set(fieldsOfStep(previous, fields.machines))}>
            {t.copyStep(previous.index + 1)}
          </button>
        )}
      </div>
      <textarea
        ref={textField}
        required
        aria-label={t.contents[fields.content]}
        rows={Math.min(fields.text.split('\n').length + 1, ROWS_MAX)}
        {...bind('text')}
      />
      <div className={styles.fields}>
        {fields.content === 'file' && (
          <>
            <label>
              {t.path}
              <input required size={36} {...bind('file')} />
            </label>
            <button type="button" className="button" disabled={!fields.file} onClick={() => openFile(fields)}>
              {t.openFile}
            </button>
            {missing === fields.file && <p role="alert">{t.noFile}</p>}
            <Choice
              label={t.writing}
              values={WRITE_MODES}
              names={t.writes}
              chosen={fields.write}
              choose={(write) => set({ write })}
            />
          </>
        )}
        {hasInput && fields.content === 'commands' && (
          <label>
            {t.input}
            <textarea cols={40} rows={fields.input.split('\n').length} {...bind('input')} />
          </label>
        )}
        <label>
          {t.user}
          <input size={10} placeholder="root" pattern="[\w.\-]*" {...bind('user')} />
        </label>
      </div>
      {differing.length > 0 && <p role="alert">{t.fileDiffers(differing.join(', '))}</p>}
      <div className={styles.buttons}>
        <button type="submit" className="button primary">
          {t.apply}
        </button>
        <button type="button" className="button" onClick={close}>
          {t.cancel}
        </button>
      </div>
    </form>
  );
}
