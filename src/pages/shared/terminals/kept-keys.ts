import { useSession } from '../state/session';
import { hasLabFailed, isRecipientKnown } from './key-recipient';

declare global {
  interface Window {
    /** Collects the keys that are pressed before the page's code has arrived; see index.html. */
    quorateKeys?: { readonly pressed: KeyboardEvent[]; stop(): void };
  }
}

const EDITING_KEYS = new Map([
  ['Enter', '\r'],
  ['Backspace', '\x7f'],
]);
const INTERRUPT = '\x03';
const TAKES_KEYS = 'input, textarea, select, [contenteditable], [role="menu"], dialog';

/** What was typed during an entry, or after it but before any terminal had the focus. */
let kept: string[] = [];
let isListening = true;
/** Whether a command has been typed for the user into a terminal that is about to get the focus. */
let isCommandWaiting = false;

export const keepKey = (data: string): void => void kept.push(data);

export const hasKeptKeys = (): boolean => kept.length > 0;

/** Keeps keys from now on, until a terminal takes them. */
export function startKeepingKeys(): void {
  isListening = true;
}

/** Keeps Enter too, which would otherwise press the button that typed the command again. */
export function keepKeysForCommand(): void {
  [isListening, isCommandWaiting] = [true, true];
}

/** Hands the keys to the terminal that will run them. */
export function takeKeptKeys(): string {
  const taken = kept.join('');
  [kept, isListening, isCommandWaiting] = [[], false, false];
  return taken;
}

const dataOf = (key: string) => (key.length === 1 ? key : EDITING_KEYS.get(key));

/** Space and Enter operate the focused control, unless they continue a command. */
function keepPressedKey(event: KeyboardEvent): void {
  const { key, target, ctrlKey, altKey, metaKey, defaultPrevented } = event;
  const isInterrupt = ctrlKey && key.toLowerCase() === 'c' && hasKeptKeys();
  if (!isListening || (ctrlKey && !isInterrupt) || altKey || metaKey || defaultPrevented) return;
  if (target instanceof Element && target.closest(TAKES_KEYS)) return;

  const data = isInterrupt ? INTERRUPT : dataOf(key);
  if (data === undefined || (!hasKeptKeys() && !isCommandWaiting && !/^[!-~]$/.test(data))) return;
  event.preventDefault();
  keepKey(data);
}

/** Keeps what is typed beside the terminals on the way into a world. `onKept` should focus a terminal, which takes the keys. */
export function keepStrayKeys(onKept: () => void): void {
  window.quorateKeys?.stop();
  for (const event of window.quorateKeys?.pressed ?? []) keepPressedKey(event);
  addEventListener('keydown', (event) => {
    keepPressedKey(event);
    if (hasKeptKeys() && !isCommandWaiting && isRecipientKnown(useSession.getState())) onKept();
  });
  // The user has turned to something else, and would not expect the keys to run later.
  const drop = ({ target }: Event) => {
    const isInTerminal = target instanceof Element && target.closest('.terminal-panel');
    if (isRecipientKnown(useSession.getState()) && !isInTerminal) takeKeptKeys();
  };
  addEventListener('pointerdown', drop);
  addEventListener('keyup', (event) => event.key === 'Tab' && drop(event));
  useSession.subscribe((now, before) => {
    // Keys that waited for a lab aren't meant for the world that the user has chosen instead.
    if (now.entering && !before.entering && !isRecipientKnown(before)) takeKeptKeys();

    if (now.entering) isListening = true;
    else if (hasLabFailed(now)) takeKeptKeys();
    else if (hasKeptKeys() && isRecipientKnown(now) && !isRecipientKnown(before)) onKept();
  });
}
