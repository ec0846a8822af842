import { expanded, parseSections } from '../../shared/markdown/blocks';

/** Markdown on paper. What the screen keeps folded, such as an answer or a step's solution, is only in the key. */
export function PaperText({ text, withKey }: { text: string; withKey: boolean }) {
  const blocks = parseSections(text)
    .flatMap((section) => section.blocks)
    .filter(({ kind }) => withKey || kind !== 'details')
    .flatMap(expanded);
  return [...blocks.entries()].map(([at, block]) => {
    if (block.kind === 'command')
      return [...Map.groupBy(block.commands, ({ text }) => text)].map(([command, typed]) => (
        <PaperCommand key={`${at} ${command}`} machines={typed.map(({ machine }) => machine)} command={command} />
      ));
    // biome-ignore lint/security/noDangerouslySetInnerHtml: markdown-it escapes raw HTML (html: false)
    return <div key={at} dangerouslySetInnerHTML={{ __html: block.html }} />;
  });
}

export function PaperCommand({ machines, command }: { machines: readonly string[]; command: string }) {
  return (
    <pre>
      <b>{machines.join(', ')}</b>
      {command}
    </pre>
  );
}
