import type { ErratumNote } from '../../../course/errata/erratum';
import { useMessages, useTranslate } from '../../messages';
import { errataMessages } from './messages';

/** What the slide says and why it fails. Backticks mark code; nothing else in an instructor's text is markup. */
export function Reason({ note: { printed, why, fix } }: { note: ErratumNote }) {
  const t = useMessages(errataMessages);
  const parts = useTranslate()(why).split('`');
  return (
    <>
      <p className="erratum-printed">
        {t.printed}: <code>{`${printed.machine}# ${printed.command}`}</code>
      </p>
      <p>
        {/* biome-ignore lint/suspicious/noArrayIndexKey: the parts of one text never move */}
        {parts.map((part, at) => (at % 2 === 1 ? <code key={at}>{part}</code> : part))}{' '}
        <strong>{fix.length > 0 ? `${t.fix}:` : t.skip}</strong>
      </p>
    </>
  );
}
