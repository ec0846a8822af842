import '@xterm/xterm/css/xterm.css';
import 'flexlayout-react/style/alpha_light.css';
import '../shared/styles/fonts.css';
import '../shared/styles/interface-font';
import '../shared/styles/tokens.css';
import '../shared/styles/page.css';
import '../shared/styles/panels.css';
import '../shared/styles/picture.css';
import './studio.css';
import { createRoot } from 'react-dom/client';
import { droppedFiles } from '../shared/files/dropped-files';
import { applySettings } from '../shared/state/settings';
import { latinFace } from '../shared/terminals/pool';
import { checkWhileWritten } from './checks';
import { useDraft } from './drafts/draft';
import { bringIn, followAddress } from './drafts/sources';
import { Studio } from './Studio';
import { launchWorld, useWorld } from './world';

applySettings();
launchWorld();
checkWhileWritten();

addEventListener('beforeunload', (event) => {
  if (useDraft.getState().saving !== 'saved' || useWorld.getState().recording !== null) event.preventDefault();
});
addEventListener('hashchange', followAddress);
for (const kind of ['dragover', 'drop'] as const) {
  const hear = (event: DragEvent) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    event.stopPropagation();
    if (kind === 'drop') void bringIn(droppedFiles(event.dataTransfer));
  };
  addEventListener(kind, hear, { capture: true });
}

void Promise.all([followAddress(), latinFace()]).then(() =>
  createRoot(document.getElementById('root') as HTMLElement).render(<Studio />),
);
