import type { Remark } from '../../../explain/changes/report';
import { useTranslate } from '../../messages';

interface Props {
  readonly remarks: readonly Remark[];
  readonly title?: string;
  /** Stands in for a command that wasn't found. */
  readonly noCommand?: string;
}

/** Commands, each with what there is to say about it. */
export function Remarks({ remarks, title, noCommand }: Props) {
  const translate = useTranslate();
  if (remarks.length === 0) return null;

  return (
    <>
      {title && <b>{title}</b>}
      <ul>
        {[...remarks.entries()].map(([at, { command, text }]) => (
          <li key={at}>
            {command === null ? noCommand : <code>{command}</code>} {translate(text)}
          </li>
        ))}
      </ul>
    </>
  );
}
