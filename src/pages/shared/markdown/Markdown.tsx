import { useMemo } from 'react';
import { parseSections } from './blocks';
import { Blocks, Prose } from './Prose';

export default function Markdown({ text }: { text: string }) {
  const blocks = useMemo(() => parseSections(text).flatMap((section) => section.blocks), [text]);
  if (text === '') return null;
  return (
    <Prose>
      <Blocks blocks={blocks} />
    </Prose>
  );
}
