import { useMemo } from 'react';
import { parseBlocks } from './blocks';
import { Blocks, Prose } from './Prose';

export default function Markdown({ text }: { text: string }) {
  const blocks = useMemo(() => parseBlocks(text), [text]);
  if (text === '') return null;
  return (
    <Prose>
      <Blocks blocks={blocks} />
    </Prose>
  );
}
