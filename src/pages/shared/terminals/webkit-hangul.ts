import { hasHangul } from '../../../shell/hangul';

const ERASE = '\x7f';
/** The code of every key that an input method has taken. */
const INPUT_METHOD_KEY = 229;
const EDITS = ['insertText', 'insertReplacementText', 'deleteContentBackward'];

/** The keys that make `after` of `before`, at the end of a line. */
function keysBetween(before: string, after: string): { readonly erased: string[]; readonly added: string[] } {
  const [old, present] = [[...before], [...after]];
  let same = 0;
  while (same < old.length && old[same] === present[same]) same++;
  return { erased: old.slice(same), added: present.slice(same) };
}

/**
 * Apple's WebKit composes Hangul without composition events: it rewrites the last syllable in xterm's hidden field. xterm
 * sends only the first letter of each, so these edits are taken from it and sent as keys. `host` contains the terminal.
 */
export function forwardWebKitHangul(host: HTMLElement, send: (keys: string) => void): void {
  if (!navigator.vendor.startsWith('Apple')) return;

  let before = '';
  let isForwarding = false;
  /** xterm has sent the character of the key that is down. */
  let isSent = false;
  const capture = <K extends keyof HTMLElementEventMap>(type: K, listener: (event: HTMLElementEventMap[K]) => void) =>
    host.addEventListener(type, listener, { capture: true });
  const textOf = ({ target }: Event) => (target as HTMLTextAreaElement).value;

  capture('beforeinput', (event) => {
    before = textOf(event);
  });
  capture('input', (event) => {
    const { erased, added } = keysBetween(before, textOf(event));
    const { isComposing, inputType } = event as InputEvent;
    isForwarding = !isSent && !isComposing && EDITS.includes(inputType) && hasHangul([...erased, ...added].join(''));
    isSent = false;
    if (!isForwarding) return;

    event.stopPropagation();
    send(ERASE.repeat(erased.length) + added.join(''));
  });
  // The key follows its edit. xterm would compare the field a moment later, and send the next edit a second time.
  capture('keydown', (event) => {
    if (isForwarding && event.keyCode === INPUT_METHOD_KEY) event.stopPropagation();
  });
  capture('keypress', ({ key }) => {
    isSent = hasHangul(key);
  });
  capture('keyup', () => {
    isSent = false;
  });
}
