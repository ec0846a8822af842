import type { ShortcutHandlers } from '../palette/shortcuts';
import { Brand } from './Brand';
import { Toolbar } from './Toolbar';

export function TopBar(props: ShortcutHandlers) {
  return (
    <header className="top-bar">
      <h1>
        <Brand />
      </h1>
      <Toolbar {...props} />
    </header>
  );
}
