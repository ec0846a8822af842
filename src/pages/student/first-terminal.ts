import '../shared/styles/workspace.css';
import { engine, FIRST_TERMINAL, firstTerminalOpened, onEngineDeath } from '../shared/state/engine';
import { afterFirstPrompt, firstPromptIsPast } from '../shared/state/first-prompt';
import { connectSession } from '../shared/state/session';
import { applySettings } from '../shared/state/settings';
import { screenText, syncTerminals, terminalOf, waitForLatinFont } from '../shared/terminals/pool';

/*
 * The first terminal stands alone where the page will have it, and can be typed in; then comes the page around it.
 */
applySettings();
syncTerminals();
onEngineDeath(firstPromptIsPast);
void firstTerminalOpened().then((opened) => {
  if (!opened) firstPromptIsPast();
});
connectSession();

declare global {
  interface Window {
    /** For tests and for instructors' scripts. */
    quorate?: { screen(machine: string): string };
  }
}
window.quorate = { screen: screenText };

const slot = document.createElement('div');
slot.className = 'first-terminal';
document.body.append(slot);
await waitForLatinFont();
terminalOf(FIRST_TERMINAL.machine).attach(slot);

// What the engine has said so far is heard now that everybody listens.
engine().begin();

afterFirstPrompt(() => void import('./main'));
