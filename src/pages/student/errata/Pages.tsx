import { pagesOf } from '../../../course/errata/pages-2025';
import { useMessages } from '../../messages';
import { errataMessages } from './messages';

/** Where the 2025 edition makes a mistake, if it does. */
export function Pages({ id }: { id: string }) {
  const t = useMessages(errataMessages);
  const pages = pagesOf(id);

  return pages.length > 0 && <p className="errata-pages">{t.pages(pages)}</p>;
}
