import type { Cause } from '../../../analysis/diagnosis/cause';
import { useTranslate } from '../../messages';
import { CommandLine } from '../../shared/markdown/CommandLine';

/** What the diagnosis found, each with its fix or else a command that shows the evidence. */
export function Causes({ causes, title }: { causes: readonly Cause[]; title: string }) {
  const translate = useTranslate();
  if (causes.length === 0) return null;
  return (
    <div className="why-todo">
      <h3>{title}</h3>
      {causes.map(({ kind, text, look, fix = look }) => (
        <div key={text.en} data-cause={kind}>
          <p>{translate(text)}</p>
          {fix && <CommandLine machine={fix.machine} text={fix.text} />}
        </div>
      ))}
    </div>
  );
}
