import { useMemo, useState } from 'react';
import { useMessages } from '../../../messages';
import type { Block } from '../../../shared/markdown/blocks';
import { Blocks } from '../../../shared/markdown/Prose';
import { browserStorage } from '../../../shared/state/browser-storage';
import { stepMessages } from '../../lab/steps/messages';
import { type PlayedStep, StepPlayer } from '../../lab/steps/StepPlayer';
import { guideSteps } from './guide-steps';
import { machineMessages } from './messages';
import { RoleCommand } from './RoleCommand';

const POSITION_KEY = 'quorate.guide-step';

function storedStep(world: string): number {
  const [name, step] = browserStorage.read(POSITION_KEY)?.split(' ') ?? [];
  return (name === world && Number(step)) || 0;
}

function GuideBlocks({ blocks }: { blocks: readonly Block[] }) {
  return [...blocks.entries()].map(([at, block]) =>
    block.kind === 'command' && block.role ? (
      <RoleCommand key={at} nodeRole={block.role} commands={block.commands} />
    ) : (
      <Blocks key={at} blocks={[block]} />
    ),
  );
}

/** A pasted guide, one step at a time. Nothing is graded, so every step can be opened. */
export function Guide({ markdown, world }: { markdown: string; world: string }) {
  const t = useMessages(machineMessages);
  const words = useMessages(stepMessages);
  const { overview, steps } = useMemo(() => guideSteps(markdown), [markdown]);
  const [open, setOpen] = useState(() => storedStep(world));

  const openStep = (step: number) => {
    setOpen(step);
    browserStorage.write(POSITION_KEY, `${world} ${step}`);
  };
  const played = steps.map(
    ({ title, blocks }, at): PlayedStep => ({
      title: title ?? t.step(at + 1),
      state: 'reading',
      content: at === open && <GuideBlocks blocks={blocks} />,
    }),
  );

  return (
    <StepPlayer
      t={words}
      overview={overview.length > 0 && <GuideBlocks blocks={overview} />}
      steps={played}
      open={open}
      furthest={steps.length}
      onOpen={openStep}
    />
  );
}
