import type { LabView } from '../../../engine/view';
import { awaitsGrading } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import type { Block, Section } from '../../shared/markdown/blocks';
import { PartLinksSlot } from '../stepped/slots';
import { Goals } from './Goals';
import { LabActions } from './LabActions';
import { labMessages } from './messages';
import { focusColumn } from './scrolling';
import type { Skipped } from './steps/plan';
import { openPrediction } from './steps/questions';
import { useKeptState } from './use-kept-state';

interface Props {
  readonly lab: LabView;
  readonly sections: readonly Section[] | null;
  readonly skipped: Skipped | null;
}

/** About what fits above an unfolded list of goals. */
const BRIEF_CHARACTERS_MAX = 400;
/** A command's frame and buttons take the room of this much prose. */
const COMMAND_FRAME_CHARACTERS = 120;

function lengthOf(block: Block): number {
  if (block.kind === 'html') return block.html.length;
  if (block.kind === 'command') return COMMAND_FRAME_CHARACTERS + (block.commands[0]?.text.length ?? 0);

  return Number.POSITIVE_INFINITY;
}

/** A brief text, such as a quiz's, leaves it to the goals to say what is asked. */
function isBrief(sections: readonly Section[]): boolean {
  const blocks = sections.flatMap((section) => section.blocks);

  return blocks.reduce((sum, block) => sum + lengthOf(block), 0) <= BRIEF_CHARACTERS_MAX;
}

/** Under a text that is shown whole: the goals that it doesn't contain, and the end of the lab. */
export function TextFooter({ lab, sections, skipped }: Props) {
  const t = useMessages(labMessages);
  const [isRevealed, setRevealed] = useKeptState(`${lab.id} goals revealed`, false);

  const linked = sections?.flatMap(({ goals }) => goals);
  const listed = linked && !(lab.hasTasks && lab.isOver) ? lab.goals.filter(({ id }) => !linked.includes(id)) : [];
  const asked = isRevealed || awaitsGrading(lab) ? undefined : openPrediction(lab);
  const heldBack = asked && listed.includes(asked.prediction) ? asked.heldBack : [];
  const goals = listed.filter((goal) => !heldBack.includes(goal));
  const hasRoom = sections !== null && isBrief(sections) && !lab.isDrill && !lab.hasTasks;

  const reveal = () => {
    setRevealed(true);
    focusColumn();
  };

  return (
    <footer className="lab-footer">
      <Goals lab={lab} goals={goals} relevant={goals} skipped={skipped} showsCount hasRoom={hasRoom} />
      <div className="lab-actions">
        <PartLinksSlot />
        {goals.length < listed.length && (
          <button type="button" className="quiet-button" onClick={reveal}>
            {t.revealGoals}
          </button>
        )}
        <LabActions lab={lab} />
      </div>
    </footer>
  );
}
