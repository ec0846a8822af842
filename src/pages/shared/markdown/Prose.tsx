import type { MouseEvent, ReactNode } from 'react';
import { act } from '../state/actions';
import { chooseMode } from '../state/lab-modes';
import type { Block } from './blocks';
import { CommandBlock } from './CommandLine';

/** Opens `#lab=…` links without changing the URL; otherwise every reload would open that lab again. */
function followLab(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a[href^="#lab="]') : null;
  const address = new URLSearchParams(link?.getAttribute('href')?.slice(1));
  const lab = address.get('lab');
  if (lab === null) return;
  event.preventDefault();
  chooseMode(lab, address.get('mode'));
  act.openLab(lab);
}

export function Prose({ children }: { children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: links make a click of Enter
    <article className="prose" onClick={followLab}>
      {children}
    </article>
  );
}

export function Blocks({ blocks }: { blocks: readonly Block[] }) {
  return blocks.map((block, index) => {
    const key = `${index} ${block.kind}`;
    if (block.kind === 'command') return <CommandBlock key={key} commands={block.commands} />;
    if (block.kind === 'details')
      return (
        <details key={key} className="reveal">
          <summary>{block.summary}</summary>
          <Blocks blocks={block.blocks} />
        </details>
      );
    // biome-ignore lint/security/noDangerouslySetInnerHtml: markdown-it escapes raw HTML (html: false)
    return <div key={key} dangerouslySetInnerHTML={{ __html: block.html }} />;
  });
}
