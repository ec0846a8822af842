import { useRef, useState } from 'react';
import type { PlanItem } from '../../../authoring/explicit/plan';
import { useMessages } from '../../messages';
import { InlineCode } from '../ui/InlineCode';
import { useNotebookHost } from './context';
import { FieldsForm } from './FieldsForm';
import { notebookMessages } from './messages';
import styles from './Plan.module.css';
import { PlanRow } from './PlanRow';
import { rowsOf } from './plan-rows';
import { machinesAt } from './readings';
import { addition, emptyFields, insertion, type StepFields } from './step-fields';

/** A paragraph beside its steps. Even one that has steps may ask for more in words. */
export function PlanParagraph({ item, isGap }: { item: PlanItem; isGap: boolean }) {
  const t = useMessages(notebookMessages);
  const [isAdding, setAdding] = useState(false);
  const addButton = useRef<HTMLButtonElement>(null);
  const { text, isHeading, steps } = item;

  const close = () => {
    setAdding(false);
    addButton.current?.focus();
  };

  return (
    <li className={styles.paragraph} data-heading={isHeading}>
      <p className={styles.words}>
        <InlineCode text={text.replaceAll('**', '')} />
      </p>
      <div>
        {rowsOf(steps).map((row) => (
          <PlanRow key={row[0].index} steps={row} />
        ))}
        {steps.length === 0 && !isHeading && (
          <p className={styles.nothing} data-doubted={isGap}>
            {t.plan.nothing}
          </p>
        )}
      </div>
      <button type="button" ref={addButton} className="quiet-button" onClick={() => setAdding(true)}>
        {t.plan.add}
      </button>
      {isAdding && <AdditionForm item={item} close={close} />}
    </li>
  );
}

function AdditionForm({ item: { steps, lastLine }, close }: { item: PlanItem; close: () => void }) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const last = steps.at(-1);
  const previous = (last ?? session.state.exercise?.steps.findLast(({ line }) => line <= lastLine))?.index ?? -1;

  // A lab's students work it out from the sentence, but a guide's reader wants it typed for them.
  const isHidden = !session.subject.isGuide;
  const apply = (fields: StepFields) =>
    session.correct(last ? addition(last, fields, 'after', isHidden) : insertion(lastLine, fields, isHidden));

  return (
    <FieldsForm
      label={t.plan.add}
      initial={emptyFields(machinesAt(session.state, previous))}
      position={previous + 1}
      apply={apply}
      close={close}
    />
  );
}
