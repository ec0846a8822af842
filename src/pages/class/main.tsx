import '../shared/downloads/page-setup';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { messagesLoaded } from '../messages';
import { applySettings } from '../shared/state/settings';
import { ClassPage } from './ClassPage';
import { askOnce } from './checkers';
import { labAt } from './lab-address';
import { openLab, showFailure, useClass } from './state';
import '../shared/styles/fonts.css';
import '../shared/styles/interface-font.generated.css';
import '../shared/styles/tokens.css';
import '../shared/styles/page.css';
import '../shared/styles/panels.css';
import './page.css';

applySettings();
askOnce('labs').then((course) => useClass.setState({ course }), showFailure);

function followAddress(): void {
  if (location.hash.length > 1) void openLab(() => labAt(location.href));
}
followAddress();
addEventListener('hashchange', followAddress);

void messagesLoaded.then(() =>
  createRoot(document.getElementById('root') as HTMLElement).render(
    <StrictMode>
      <ClassPage />
    </StrictMode>,
  ),
);
