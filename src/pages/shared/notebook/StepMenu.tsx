import { type ExerciseStep, NODE_CHOICES } from '../../../authoring/explicit/model';
import { useMessages } from '../../messages';
import { MoreIcon } from '../ui/icons';
import { MenuButton, underHeading } from '../ui/MenuButton';
import type { MenuItem } from '../ui/PopupMenu';
import { useNotebookHost } from './context';
import { notebookMessages } from './messages';
import { isPlayable, readAs } from './readings';
import type { FormKind } from './StepForm';
import { asSetup } from './setup-steps';

/** The corrections that are needed too seldom for a button beside every step. */
export function StepMenu({ step, openForm }: { step: ExerciseStep; openForm: (kind: FormKind) => void }) {
  const t = useMessages(notebookMessages);
  const { session, openTerminal } = useNotebookHost();
  const { index, form, reading } = step;

  const isShown = !reading.isTask && !reading.isHidden;
  const taskItem = {
    label: isShown ? t.makeTask : t.showCommand,
    run: () => session.correct(readAs(step, { isTask: isShown, isHidden: false })),
  };
  const readings = (): MenuItem[] => [
    { label: t.actions['may-fail'], run: () => session.correct(readAs(step, { action: 'may-fail' })) },
    ...NODE_CHOICES.map((node) => ({ label: t.nodes[node], run: () => session.correct(readAs(step, { node })) })),
    ...(form === 'block' && !reading.file ? [{ label: t.forms.file, run: () => openForm('file') }] : []),
    ...(form === 'block' && index > 0 ? (['isOutput', 'isInput'] as const) : []).map((kind) => ({
      label: t[kind],
      run: () => session.correct({ kind, step: index }),
    })),
  ];
  const setupItem = (): MenuItem => {
    const { exercise, results, played } = session.state;
    const corrections = exercise && index < played ? asSetup(exercise.settings, results.slice(0, index + 1)) : [];

    return { label: t.makeSetup, run: () => session.correct(...corrections), disabled: corrections.length === 0 };
  };
  const items = (): MenuItem[] => [
    { label: t.forms.edit, run: () => openForm('edit') },
    { label: t.forms.before, run: () => openForm('before') },
    { label: t.forms.after, run: () => openForm('after') },
    { label: t.openTerminal, run: () => openTerminal(index) },
    ...(isPlayable(step) && !(session.subject.isGuide && isShown) ? [taskItem] : []),
    ...(session.subject.isGuide ? [] : [setupItem()]),
    { label: t.remove, danger: true, run: () => session.correct({ kind: 'remove', step: index }) },
    ...underHeading(t.reading, isPlayable(step) ? readings() : []),
  ];

  return (
    <MenuButton label={t.more(index + 1)} className="icon-button" items={items}>
      <MoreIcon />
    </MenuButton>
  );
}
