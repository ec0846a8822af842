import { useMessages } from '../../messages';
import type { ShortcutHandlers } from '../palette/shortcuts';
import { Toolbar } from './Toolbar';

const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]')?.href;

export function TopBar(props: ShortcutHandlers) {
  const t = useMessages();
  return (
    <header className="top-bar">
      <h1 className="brand">
        <img src={icon} alt="" width="20" height="20" />
        {t.app.name}
      </h1>
      <Toolbar {...props} />
    </header>
  );
}
