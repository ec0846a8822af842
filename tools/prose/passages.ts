import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ESTree } from 'vite';
import { listFiles } from '../folders';
import { Source } from '../tidy/source';

/** A piece of Quorate's prose, and the file that holds it. */
export interface Passage {
  readonly path: string;
  readonly text: string;
}

/** Every string in a file, variable, property or function with such a name is prose. */
const PROSE_NAME =
  /help|usage|description|topics|menu|hints|explain|explanation|banner|greeting|meaning|purpose|(long|short)desc/i;

/** So is any string that has a usage line, a comment, or a name followed by a column of explanation. */
const PROSE_SHAPE = /^\s*usage\b|\[OPTION|^\s*(#|;|<!--)|[^\s.:]( {2,}|\t+)[a-z]+ [a-z]+ |<(description|longdesc)/im;

/** A copyright or licence notice. From a simulated tool, it would be a false claim about Quorate's code. */
export const LEGAL_NOTICE = /copyright (\(c\)|©|\d{4})|no warranty|GNU GPL|General Public License/i;

/** Stands for a computed value. A space would make it look like the gap between two columns. */
const COMPUTED = '…';

/** The text that an expression spells out, also in pieces or as a list of lines. */
function stringOf(node: ESTree.Node | null): string {
  switch (node?.type) {
    case 'Literal':
      return typeof node.value === 'string' ? node.value : COMPUTED;
    case 'TemplateLiteral':
      return node.quasis.map(({ value }) => value.cooked ?? value.raw).join(COMPUTED);
    case 'BinaryExpression':
      return stringOf(node.left) + stringOf(node.right);
    case 'ArrayExpression':
      return node.elements.map(stringOf).join('\n');
    default:
      return COMPUTED;
  }
}

/** The strings of a module that aren't messages. */
export function passagesInCode(path: string, code: string): Passage[] {
  const named: ESTree.Span[] = PROSE_NAME.test(path) ? [{ start: 0, end: code.length }] : [];
  const passages: Passage[] = [];

  const enter = (node: ESTree.Span, name: ESTree.Node | null) => {
    if (name?.type === 'Identifier' && PROSE_NAME.test(name.name)) named.push(node);
  };
  const add = (node: ESTree.Node) => {
    const { start } = node;
    const text = stringOf(node);
    if (
      PROSE_SHAPE.test(text) ||
      LEGAL_NOTICE.test(text) ||
      named.some((span) => span.start <= start && start < span.end)
    )
      passages.push({ path, text });
  };

  new Source(path, code).visit({
    VariableDeclarator: (node) => enter(node, node.id),
    FunctionDeclaration: (node) => enter(node, node.id),
    Property: (node) => enter(node, node.key),
    Literal: add,
    TemplateLiteral: add,
    BinaryExpression: add,
    ArrayExpression: add,
  });
  return passages;
}

function passagesIn(checkout: string, path: string): Passage[] {
  const content = readFileSync(join(checkout, path), 'utf8');
  if (path.endsWith('.ts')) return passagesInCode(path, content);
  if (!path.endsWith('.json')) return [{ path, text: content }];
  return (content.match(/"(\\.|[^"\\])*"/g) ?? []).map((quoted) => ({ path, text: JSON.parse(quoted) }));
}

/** Tests hold recorded output, the page imitates no tool, and the JSON files are generated lists of names. */
const LEFT_OUT =
  /\.test\.|\/(examples|fixtures)\/|^src\/pages\/|(\/support\/reference|directives\.probed)\.json$|\.md$/;

/** The help, manual pages, descriptions and default files of a checkout. */
export function passagesOf(checkout: string): Passage[] {
  return ['src', 'content/man']
    .flatMap((folder) => listFiles(join(checkout, folder)).map((path) => `${folder}/${path}`))
    .filter((path) => !LEFT_OUT.test(path))
    .flatMap((path) => passagesIn(checkout, path));
}
