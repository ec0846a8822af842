import { entryOf } from '../../../kernel/records';
import type { Element } from '../../../world/xml';
import { ExpatError, parseWithExpat } from '../../../xml/expat';
import probed from './elements.json';
import { FirewallError } from './errors';

type FileKind = keyof typeof probed.files;

/** Lists the mistakes in a tree. `synopses` gives the attributes of each element as `required [optional]`. */
function mistakesIn({ name, attributes, children }: Element, synopses: Readonly<Record<string, string>>): string[] {
  const words = entryOf(synopses, name)?.split(' ');
  if (!words) return [`Unexpected element ${name}`];
  const missing = words.filter((word) => /^\w/.test(word) && !Object.hasOwn(attributes, word));
  const unknown = Object.keys(attributes).filter((each) => !words.includes(each) && !words.includes(`[${each}]`));
  return [
    ...missing.map((each) => `Missing attribute ${each} for ${name}`),
    ...unknown.map((each) => `${name}: Unexpected attribute ${each}`),
    ...children.flatMap((child) => mistakesIn(child, synopses)),
  ];
}

/** Parses one of firewalld's files and checks the names in it. Throws FirewallError. */
export function parseFile(text: string, kind: FileKind): Element {
  try {
    const root = parseWithExpat(text);
    const [mistake] = mistakesIn(root, probed.files[kind]);
    if (mistake) throw new FirewallError('PARSE_ERROR', mistake);
    return root;
  } catch (error) {
    if (!(error instanceof ExpatError)) throw error;
    throw new FirewallError(
      `INVALID_${kind.toUpperCase() as Uppercase<FileKind>}`,
      `not a valid ${kind} file: ${error.message}`,
    );
  }
}
