import { useState } from 'react';
import type { Proposal } from '../../../authoring/proposals/proposal';
import type { RowPicture } from '../../../authoring/scenario/model';
import { entryOf } from '../../../kernel/records';
import type { PromisedFault } from '../../../lab/format/promise-schema';
import { useMessages, useTranslate } from '../../messages';
import { useNotebook, useNotebookHost } from '../../shared/notebook/context';
import { FaultDrawing } from '../../shared/tiles/FaultDrawing';
import '../../shared/tiles/tiles.css';
import { InlineCode } from '../../shared/ui/InlineCode';
import { PlayIcon } from '../../shared/ui/icons';
import { RemoveButton } from '../scenario/RemoveButton';
import styles from '../scenario/TestStep.module.css';
import { useStepMessages } from '../scenario/use-step-messages';
import { changeGoal } from './grading';
import { exerciseMessages } from './messages';

/** The promised faults that are among a scenario's common ones, and so can be watched. */
const PICTURES = new Map<string, RowPicture>([
  ['power-off', 'power'],
  ['restart', 'restart'],
  ['freeze', 'freeze'],
  ['standby', 'standby'],
  ['split', 'link'],
  ['isolate', 'isolate'],
  ['storage-path', 'disk-path'],
  ['quorum-device', 'quorum-device'],
] satisfies [PromisedFault, RowPicture][]);

interface Props {
  readonly goal: Pick<Proposal, 'key' | 'text' | 'promise'>;
  /** The author has added it. */
  readonly isOwn: boolean;
  readonly watch: (picture: RowPicture) => void;
}

export function GoalRow({ goal: { key, text, promise }, isOwn, watch }: Props) {
  const t = useMessages(exerciseMessages);
  const words = useStepMessages();
  const translate = useTranslate();
  const { session } = useNotebookHost();
  const change = useNotebook(({ exercise }) => entryOf(exercise?.settings.goals, key));
  const [isRewording, setRewording] = useState(false);

  const isChosen = change !== null;
  const name = typeof change?.text === 'string' ? change.text : translate({ ...text, ...Object(change?.text) });
  const picture = PICTURES.get(promise?.under?.[0] ?? '');

  const reword = (form: FormData) => {
    const wording = String(form.get('text')).trim();
    if (wording !== '' && wording !== name) changeGoal(session, key, { text: wording });
    setRewording(false);
  };

  return (
    <li className={styles.row} aria-label={name} data-chosen={isChosen}>
      <input
        type="checkbox"
        aria-label={name}
        checked={isChosen}
        disabled={isOwn}
        onChange={() => changeGoal(session, key, isChosen ? null : undefined)}
      />
      <FaultDrawing picture={picture ?? (promise || isOwn ? 'command' : 'review')} />
      {isRewording ? (
        <form action={reword}>
          {/* biome-ignore lint/a11y/noAutofocus: the author has just asked for this field */}
          <textarea name="text" autoFocus rows={2} aria-label={words.check.text} defaultValue={name} />
          <button type="submit" className="button">
            {t.apply}
          </button>
        </form>
      ) : (
        <p>
          <b>{promise ? t.promise : t.goal}</b> <InlineCode text={name} />
        </p>
      )}
      <span>
        {isChosen && !promise && !isRewording && (
          <button type="button" className="quiet-button" onClick={() => setRewording(true)}>
            {t.reword}
          </button>
        )}
        {picture && (
          <button
            type="button"
            className={`icon-button ${styles.watch}`}
            aria-label={words.watch(name)}
            onClick={() => watch(picture)}
          >
            <PlayIcon />
          </button>
        )}
        {isOwn && <RemoveButton name={name} remove={() => changeGoal(session, key, undefined)} />}
      </span>
    </li>
  );
}
