import type { SiteGuide } from '../../../../world/own-site';
import { useMessages, useTranslate } from '../../../messages';
import { InlineCode } from '../../../shared/ui/InlineCode';
import { machineMessages } from './messages';

export function Assumptions({ guide: { assumptions }, isOpen }: { guide: SiteGuide; isOpen?: boolean }) {
  const t = useMessages(machineMessages);
  const translate = useTranslate();
  if (assumptions.length === 0) return null;

  return (
    <details open={isOpen}>
      <summary>{t.assumed}</summary>
      <ul>
        {assumptions.map((text) => (
          <li key={text.en}>
            <InlineCode text={translate(text)} />
          </li>
        ))}
      </ul>
    </details>
  );
}
