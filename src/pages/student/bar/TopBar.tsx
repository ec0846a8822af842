import { lazy, Suspense } from 'react';
import { useMessages } from '../../messages';
import { useFirstPromptPast } from '../../shared/state/first-prompt';
import type { PageKeys } from '../palette/keys';

const Tools = lazy(async () => ({ default: (await import('./Tools')).Tools }));

const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]')?.href;

/** The name, and behind the first prompt the tools. */
export function TopBar(props: PageKeys) {
  const words = useMessages();
  const now = useFirstPromptPast();
  return (
    <header className="top-bar">
      <h1 className="brand">
        <img src={icon} alt="" width="20" height="20" />
        {words.app.name}
      </h1>
      <Suspense>{now && <Tools {...props} />}</Suspense>
    </header>
  );
}
