import { lazy, Suspense } from 'react';
import { useMessages } from '../../messages';
import { useFirstPromptPast } from '../../shared/state/first-prompt';
import type { ShortcutHandlers } from '../palette/shortcuts';

const Toolbar = lazy(async () => ({ default: (await import('./Toolbar')).Toolbar }));

const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]')?.href;

/** The toolbar is loaded after the first prompt; until then the bar shows only the product name. */
export function TopBar(props: ShortcutHandlers) {
  const t = useMessages();
  const ready = useFirstPromptPast();
  return (
    <header className="top-bar">
      <h1 className="brand">
        <img src={icon} alt="" width="20" height="20" />
        {t.app.name}
      </h1>
      <Suspense>{ready && <Toolbar {...props} />}</Suspense>
    </header>
  );
}
