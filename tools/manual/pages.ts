/** Finds and parses the repository's Markdown files. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path/posix';
import MarkdownIt from 'markdown-it';
import { nameHeadings } from '../../src/pages/shared/manual/anchors';

export interface Fence {
  readonly language: string;
  /** The `NAME=VALUE` words after the language. */
  readonly settings: Readonly<Record<string, string>>;
  readonly text: string;
}

export interface Page {
  readonly path: string;
  readonly text: string;
  readonly anchors: readonly string[];
  /** The targets of links and images. */
  readonly links: readonly string[];
  readonly fences: readonly Fence[];
  readonly codeSpans: readonly string[];
}

const markdown = new MarkdownIt();

export function parsePage(path: string, text: string): Page {
  const tokens = markdown.parse(text, {});
  const inline = tokens.flatMap(({ children }) => children ?? []);
  const fences = tokens
    .filter(({ type }) => type === 'fence')
    .map(({ info, content }) => {
      const [language = '', ...words] = info.split(' ');
      return { language, settings: Object.fromEntries(words.map((word) => word.split('='))), text: content };
    });
  return {
    path,
    text,
    anchors: nameHeadings(tokens),
    links: inline.flatMap((token) => token.attrGet('href') ?? token.attrGet('src') ?? []).map(String),
    fences,
    codeSpans: inline.filter(({ type }) => type === 'code_inline').map(({ content }) => content),
  };
}

/** These labs have mistakes on purpose. */
const FAULTY_LABS = 'test/cases/authors';

function markdownIn(folder: string): string[] {
  if (folder === FAULTY_LABS) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return /^(\.|node_modules$|dist($|-))/.test(entry.name) ? [] : markdownIn(path);
    return path.endsWith('.md') ? path : [];
  });
}

export const allPages = (): Page[] => markdownIn('.').map((path) => parsePage(path, readFileSync(path, 'utf8')));

/** The pages that tell users and contributors what to type. */
export const manualPages = (): Page[] =>
  allPages().filter(({ path }) => /^(docs\/|README|CONTRIBUTING|(src|tools|test)\/.*README)/.test(path));
