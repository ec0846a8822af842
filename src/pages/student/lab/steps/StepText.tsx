import type { Command } from '../../../../lab/format/text-notation';
import { useMessages } from '../../../messages';
import type { Block } from '../../../shared/markdown/blocks';
import { CommandBlock } from '../../../shared/markdown/CommandLine';
import { Blocks } from '../../../shared/markdown/Prose';
import { stepMessages } from './messages';
import { roleOf } from './passages';
import { useIsPractised } from './practised';
import { Solution } from './Solution';

function FadingCommand({ commands, lab }: { commands: readonly Command[]; lab: string }) {
  const isPractised = useIsPractised(commands[0]?.text ?? '', lab);
  return <CommandBlock commands={commands} isUnaided={isPractised} />;
}

interface Props {
  readonly blocks: readonly Block[];
  readonly lab: string;
  /** The blocks follow a question that was just answered, so an answer at their start needs no further click. */
  readonly isAnswered?: boolean;
}

/** Lab text whose help fades: a practised command has no buttons, and a solution comes as hints. */
export function StepText({ blocks, lab, isAnswered }: Props) {
  const t = useMessages(stepMessages);
  return [...blocks.entries()].map(([at, block]) => {
    if (block.kind === 'command') return <FadingCommand key={at} commands={block.commands} lab={lab} />;
    if (block.kind === 'details' && roleOf(block) === 'solution')
      return (
        <Solution key={at} t={t} blocks={block.blocks}>
          <Blocks blocks={block.blocks} />
        </Solution>
      );
    const isDue = block.kind === 'details' && roleOf(block) === 'answer' && isAnswered && at === 0;
    return <Blocks key={at} blocks={isDue ? block.blocks : [block]} />;
  });
}
