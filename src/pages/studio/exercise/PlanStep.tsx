import { useMessages } from '../../messages';
import { Cells } from '../../shared/notebook/Cells';
import { Plan } from '../../shared/notebook/Plan';
import { useDraft } from '../drafts/draft';
import { exerciseMessages } from './messages';
import { Sheet } from './Sheet';

/** The exercise's commands are its solution, once the author has confirmed how they were read. */
export function PlanStep() {
  const t = useMessages(exerciseMessages);
  const files = useDraft((draft) => draft.files);

  return (
    <Sheet title={t.whichCommands}>
      <Plan />
      <Cells pictures={files} />
    </Sheet>
  );
}
