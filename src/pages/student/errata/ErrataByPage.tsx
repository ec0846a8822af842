import { useState } from 'react';
import type { Erratum } from '../../../course/errata/erratum';
import { isOnPage, LAST_PAGE_2025, PAGES_2025 } from '../../../course/errata/pages-2025';
import { useMessages } from '../../messages';
import { ErrataList } from './ErrataList';
import { KindList } from './KindList';
import { errataMessages } from './messages';

const isPage = (page: number) => Number.isInteger(page) && page >= 1 && page <= LAST_PAGE_2025;

/** All errata, or those on one page of the 2025 edition. */
export function ErrataByPage({ errata, wanted = '' }: { errata: readonly Erratum[]; wanted?: string }) {
  const t = useMessages(errataMessages);
  const [text, setText] = useState(wanted);
  const page = text.trim() === '' ? undefined : Number(text);
  const count = Object.keys(PAGES_2025).filter((id) => isOnPage(id, page)).length;

  return (
    <>
      <label className="errata-search">
        {t.page}
        <input inputMode="numeric" size={5} value={text} onChange={({ target }) => setText(target.value)} />
      </label>
      <p aria-live="polite">{page !== undefined && (isPage(page) ? t.found(count, page) : t.noPage(LAST_PAGE_2025))}</p>
      <ErrataList errata={errata.filter(({ id }) => isOnPage(id, page))} />
      <KindList page={page} />
    </>
  );
}
