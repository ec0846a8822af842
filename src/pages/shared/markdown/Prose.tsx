import type { MouseEvent, ReactNode } from 'react';
import { act } from '../state/actions';
import type { Block } from './blocks';
import { CommandBlock } from './CommandLine';

/** A link to another lab or into the course is looked up beside the work, unless it is opened in another tab. */
function lookUp(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a')?.getAttribute('href') : null;
  if (!link || !/^#(lab|course)=/.test(link) || event.defaultPrevented || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  act.lookUp(link);
}

export function Prose({ children }: { children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: links make a click of Enter
    <article className="prose" onClick={lookUp}>
      {children}
    </article>
  );
}

export function Blocks({ blocks }: { blocks: readonly Block[] }) {
  return blocks.map((block, index) => {
    const key = `${index} ${block.kind}`;
    if (block.kind === 'command') return <CommandBlock key={key} commands={block.commands} />;
    if (block.kind === 'question') return null;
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
