import type { Hint } from '../../../engine/ports';
import { Sentence } from '../../shared/cause/CauseCard';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { SearchProgress } from '../result/cause/SearchProgress';

/** One step of a hint that has no card: its text, and what to type. */
export default function HintStep({ hint }: { hint: Hint }) {
  if (hint.progress) return <SearchProgress hint={hint} />;

  const commands = hint.type ? [hint.type, ...(hint.thenType ?? [])] : [];
  return (
    <>
      <Sentence text={hint.text} />
      {[...commands.entries()].map(([at, command]) => (
        <CommandLine key={at} {...command} />
      ))}
    </>
  );
}
