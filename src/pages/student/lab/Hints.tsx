import type { Hint } from '../../../engine/ports';
import { useMessages, useTranslate } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';
import { labMessages } from './messages';

/** The hints revealed so far for one goal. */
export function Hints({ hints }: { hints: readonly Hint[] }) {
  const t = useMessages(labMessages);
  const translate = useTranslate();
  if (hints.length === 0) return null;
  return (
    <ol className="hints">
      {hints.map((hint) => (
        <li key={hint.step}>
          <span className="hint-step">{t.hintStep(hint.step + 1, hint.steps)}</span>
          <p>{translate(hint.text)}</p>
          {hint.type && <CommandLine machine={hint.type.machine} text={hint.type.text} />}
        </li>
      ))}
    </ol>
  );
}
