/**
 * What the audience sees of the keyboard. Letters never come from the keyboard, only from the terminal's screen: what a
 * program doesn't echo can't be shown.
 */

type Key = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'altKey' | 'metaKey' | 'shiftKey'>;

const NAMES = new Map(
  Object.entries({
    Enter: 'Enter',
    Tab: 'Tab',
    Escape: 'Esc',
    Home: 'Home',
    End: 'End',
    ArrowUp: '↑',
    ArrowDown: '↓',
    ArrowLeft: '←',
    ArrowRight: '→',
  }),
);

/** The name of a key that types nothing; null for all others. AltGr is Ctrl and Alt, and a Mac's Option types too. */
export function keyName({ key, code, ctrlKey, altKey, metaKey, shiftKey }: Key): string | null {
  const letter = /^(?:Key|Digit)(.)$/.exec(code)?.[1];
  const isChord = altKey ? !ctrlKey && key.toUpperCase() === letter : ctrlKey || metaKey;
  const name = NAMES.get(key) ?? (isChord ? letter : undefined);
  if (name === undefined) return null;
  return [ctrlKey && 'Ctrl', altKey && 'Alt', metaKey && '⌘', shiftKey && 'Shift', name].filter(Boolean).join('+');
}

const WORD = String.raw`(?:'[^']*'?|"[^"]*"?|[^\s;|'"])+`;

/** Matches the text before a password on a command line. */
const BEFORE_SECRET = [
  '(?:pass(?:w(?:or)?d)?|secret|_pwd)=',
  String.raw`(?:--|\s)password\s+(?!for\b)`,
  String.raw`identified\s+by\s+`,
  String.raw`\b(?:auth|sshpass|mysql\w*|mariadb\S*|fence_\w+|ipmitool|useradd|usermod)\b[^|;]*?\s-p\s*`,
  String.raw`\b(?:ch)?passwd\b.*<<<\s*`,
  String.raw`\b(?:echo|printf)\s+(?:-\w+\s+)?(?=[^|]*\|\s*(?:sudo\s+)?(?:ch)?passwd)`,
];
const SECRET = new RegExp(`(${BEFORE_SECRET.join('|')})${WORD}`, 'gi');

export const withoutSecrets = (line: string): string => line.replace(SECRET, '$1••••');
