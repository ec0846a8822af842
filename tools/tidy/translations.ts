import type { ESTree } from 'vite';
import { isLanguage } from '../../src/text/translated';
import { layerOf } from './layers';
import type { Finding, Rule } from './source';

/** `text` declares the shared types and helpers, and the layers below it can't import them. */
const EXEMPT_LAYERS = ['world', 'xml', 'text'];
const INTERFACE_LAYERS = ['pages', 'cli'];
const CATALOG = /(^src\/pages\/messages\/ko|[/-]messages)\.ts$/;
/** Tables of `Translated` records: titles that are searched in both languages, and goals that are written into labs. */
const TABLES = [
  'src/pages/student/dock/extras.ts',
  'src/pages/student/pages.ts',
  'src/lab/worlds/practice-clusters.ts',
  'src/pages/student/sandbox/suggestions.ts',
  'src/pages/studio/sandbox/cluster-claims.ts',
  'src/pages/studio/sandbox/machine-claims.ts',
];
/** These read the document's `lang`, or load the code editor's own translation. */
const MAY_TEST_LANGUAGE = [
  'src/pages/shared/downloads/banner.ts',
  'src/pages/shared/state/engine.ts',
  'src/pages/shared/state/settings.ts',
  'src/pages/studio/panels/Files.tsx',
];
/** The package ships this file alone as its type declarations, so it can import nothing. */
const PUBLIC_TYPES = 'src/library/api.ts';
const HANGUL = /\p{Script=Hangul}/u;

const namesLanguage = (node: ESTree.Node | null): boolean =>
  node?.type === 'TSLiteralType'
    ? namesLanguage(node.literal)
    : node?.type === 'Literal' && typeof node.value === 'string' && isLanguage(node.value);

/** Whether the members of an object or type are `ko` and `en`, and nothing else. */
const isPair = (members: readonly ESTree.Node[]): boolean =>
  members.length === 2 &&
  members.every((member) => 'key' in member && member.key.type === 'Identifier' && isLanguage(member.key.name));

/** Product code translates with src/text/translated.ts, and keeps interface text in catalogs. */
export const translations: Rule = (source) => {
  const { path, isTest } = source;
  const layer = layerOf(path);
  if (!layer || isTest || path === PUBLIC_TYPES || EXEMPT_LAYERS.includes(layer)) return [];
  const found: Finding[] = [];
  const refuse = (node: ESTree.Span, isRefused: boolean, problem: string) => {
    if (isRefused) found.push(source.finding(node, problem));
  };
  const privateType = (node: ESTree.Node, isRefused: boolean) =>
    refuse(node, isRefused, 'declares the languages again: use Language, Translated or Catalog');
  const branch = (node: ESTree.Node, isRefused: boolean) =>
    refuse(node, isRefused && !MAY_TEST_LANGUAGE.includes(path), 'tests the language: look the text up in a catalog');
  const needsCatalog = INTERFACE_LAYERS.includes(layer) && !CATALOG.test(path) && !TABLES.includes(path);
  const text = (node: ESTree.Span, value: string) =>
    refuse(node, needsCatalog && HANGUL.test(value), 'has interface text: move it to a catalog in messages.ts');
  source.visit({
    TSUnionType: (node) => privateType(node, node.types.filter(namesLanguage).length > 1),
    TSTypeLiteral: (node) => privateType(node, isPair(node.members)),
    TSInterfaceBody: (node) => privateType(node, isPair(node.body)),
    BinaryExpression: (node) =>
      branch(node, /^[!=]==?$/.test(node.operator) && [node.left, node.right].some(namesLanguage)),
    SwitchCase: (node) => branch(node, namesLanguage(node.test)),
    Literal: (node) => text(node, typeof node.value === 'string' ? node.value : ''),
    TemplateLiteral: (node) => text(node, node.quasis.map(({ value }) => value.raw).join('')),
    JSXText: (node) => text(node, node.value),
  });
  return found;
};
