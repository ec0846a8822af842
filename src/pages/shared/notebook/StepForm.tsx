import { useState } from 'react';
import type { ExerciseStep } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { useNotebookHost } from './context';
import { FieldsForm } from './FieldsForm';
import { notebookMessages } from './messages';
import { stepsAround } from './plan-rows';
import { machinesAt } from './readings';
import {
  addition,
  changeInEditor,
  edits,
  emptyFields,
  fieldsOfBlock,
  fieldsOfEditor,
  fieldsOfStep,
  replacement,
  type StepFields,
} from './step-fields';

/** `change` supplies what is done in the editor that a step opens. */
export type FormKind = 'edit' | 'file' | 'change' | 'before' | 'after';

/** Edits a step, or supplies one that the text lacks. */
export function StepForm({ kind, step, close }: { kind: FormKind; step: ExerciseStep; close: () => void }) {
  const t = useMessages(notebookMessages);
  const { session } = useNotebookHost();
  const block = () => stepsAround(session.state.exercise?.cells ?? [], step.index);
  const [initial] = useState(() => {
    const machines = machinesAt(session.state, step.index);
    if (kind === 'file') return fieldsOfBlock(block(), machines);
    if (kind === 'change') return fieldsOfEditor(step, machines);
    return kind === 'edit' ? fieldsOfStep(step, machines) : emptyFields(machines);
  });

  // A lab's students work it out from the sentence, but a guide's reader wants it typed for them.
  const isLab = !session.subject.isGuide;
  const apply = (fields: StepFields) => {
    if (kind === 'edit') session.correct(...edits(step, initial, fields));
    else if (kind === 'file') session.correct(...replacement(block(), fields));
    else if (kind === 'change') session.correct(...changeInEditor(step, fields, isLab));
    else session.correct(addition(step, fields, kind));
  };

  return (
    <FieldsForm
      label={t.forms[kind]}
      initial={initial}
      position={kind === 'after' ? step.index + 1 : step.index}
      hasInput={kind === 'edit' && initial.content === 'commands'}
      opensFile={kind === 'change'}
      apply={apply}
      close={close}
    />
  );
}
