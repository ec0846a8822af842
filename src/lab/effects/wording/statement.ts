import { withPlainNames } from '../../../text/korean';
import { inBoth, type Translated } from '../../../text/translated';
import type { Value } from '../../grading/state/entries';
import { CLUSTER_PHRASES } from './cluster-messages';
import { NETWORK_PHRASES } from './network-messages';
import { valued } from './phrase';
import { STORAGE_PHRASES } from './storage-messages';
import { SYSTEM_PHRASES } from './system-messages';

const PHRASES = [...SYSTEM_PHRASES, ...NETWORK_PHRASES, ...STORAGE_PHRASES, ...CLUSTER_PHRASES];
/** A lab's author may write any key. */
const OTHER = valued('**', ['"$1"', '"$1" 값']);
const AT_BOOT = /^(?!file )(.+) (?:permanent|at boot)$/;
const FILE_MODE = /^file .+ mode$/s;
const LENGTH_MAX = 200;

export function shortened(text: string): string {
  const line = text
    .slice(0, 2 * LENGTH_MAX)
    .trim()
    .replace(/\s+/g, ' ');
  return line.length > LENGTH_MAX ? `${line.slice(0, LENGTH_MAX)}…` : line;
}

/** Marks a value, so that a word such as "wrong" isn't read as part of its sentence. */
export const asCode = (value: string): string => `\`${shortened(value).replaceAll('`', "'")}\``;

/** Stored labs compare a mode without its leading zeros, so only its wording has them. */
const spelled = (key: string, value: Value) => (FILE_MODE.test(key) ? String(value).padStart(3, '0') : String(value));

/** A clause without its machine and full stop, for a fact's value or an entry of the check `state`. */
export function statementOf(key: string, value: Value, resource = '', show = shortened): Translated {
  const plainKey = AT_BOOT.exec(key)?.[1];
  if (plainKey) {
    const { en, ko } = statementOf(plainKey, value, resource, show);
    return { en: `${en} after a reboot`, ko: `재부팅 후에 ${ko}` };
  }

  const phrase = PHRASES.find((each) => each.key.test(key) && (each.value?.test(String(value)) ?? true)) ?? OTHER;
  const names = phrase.key.exec(key) ?? [];
  const fill = (_: string, mark: string) => {
    if (mark === 'r') return resource;
    if (mark === 'o') return `${names[1]}${['st', 'nd', 'rd'][Number(names[1]) - 1] ?? 'th'}`;
    if (mark === 'l') return shortened(String(value).replaceAll(' ', ', '));
    return mark === 'v' ? show(spelled(key, value)) : shortened(names[Number(mark)] ?? '');
  };

  return inBoth((language) => {
    const text = (value === false ? phrase.absent : phrase.present)[language];
    const template = typeof value === 'boolean' ? text.replace(/ ?\(\$v\)/, '') : text;
    return withPlainNames(template.replace(/\$([\dovlr])/g, fill));
  });
}
