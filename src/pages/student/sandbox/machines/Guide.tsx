import { type ReactNode, useMemo, useState } from 'react';
import { useMessages } from '../../../messages';
import type { Block } from '../../../shared/markdown/blocks';
import { Blocks } from '../../../shared/markdown/Prose';
import { browserStorage } from '../../../shared/state/browser-storage';
import { stepMessages } from '../../lab/steps/messages';
import { OVERVIEW } from '../../lab/steps/navigation';
import { StepPlayer } from '../../lab/steps/StepPlayer';
import { guideSteps } from './guide-steps';
import { machineMessages } from './messages';
import { RoleCommand } from './RoleCommand';

const POSITION_KEY = 'quorate.guide-step';

function storedStep(world: string): number {
  const [name, step] = browserStorage.read(POSITION_KEY)?.split(' ') ?? [];
  return name === world ? Number(step) || 0 : OVERVIEW;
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

/** A pasted guide, one step at a time. The children follow each step. */
export function Guide({ markdown, world, children }: { markdown: string; world: string; children: ReactNode }) {
  const t = useMessages(machineMessages);
  const words = useMessages(stepMessages);
  const { overview, steps } = useMemo(() => guideSteps(markdown), [markdown]);
  const [open, setOpen] = useState(() => storedStep(world));

  const openStep = (step: number) => {
    setOpen(step);
    browserStorage.write(POSITION_KEY, `${world} ${step}`);
  };
  const played = steps.map(({ title, blocks }, at) => ({
    title: title ?? t.step(at + 1),
    content: <GuideBlocks blocks={blocks} />,
  }));

  const first = overview.length > 0 ? { title: words.overview, content: <GuideBlocks blocks={overview} /> } : undefined;

  return (
    <StepPlayer overview={first} steps={played} open={open} onOpen={openStep}>
      {children}
    </StepPlayer>
  );
}
