import { useMessages, useTranslate } from '../../messages';
import { PAGES, type PageName, PLACES } from '../pages';

/** The navigation of every page. */
export function PlaceLinks({ current }: { current?: PageName }) {
  const t = useMessages().landmarks;
  const translate = useTranslate();

  return (
    <nav className="place-links" aria-label={t.places}>
      {PLACES.map((name) => (
        <a key={name} href={`#${name}`} aria-current={name === current || undefined}>
          {translate(PAGES[name].title)}
        </a>
      ))}
    </nav>
  );
}
