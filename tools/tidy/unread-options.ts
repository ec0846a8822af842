import { basename, dirname } from 'node:path/posix';
import type { ESTree } from 'vite';
import { optionDeclarations } from '../support/option-declarations';
import type { Source } from './source';

/** A comment that lists keys which the code builds at run time. `*` stands for all of the file's options. */
const COMPUTED = /^ Read by computed key: (.*)/;

/** String literals and property names outside the declarations: the ways in which code can name an option's key. */
export function mentionsIn(source: Source, declared = optionDeclarations(source)): Set<string> {
  const declarations = new Set<ESTree.Span>(declared.map(({ node }) => node));
  const found = new Set(source.comments.flatMap(({ value }) => COMPUTED.exec(value)?.[1]?.split(' ') ?? []));
  if (found.has('*')) for (const { option } of declared) found.add(option.key);
  source.visit({
    Literal: (node) => {
      if (typeof node.value === 'string' && !declarations.has(node)) found.add(node.value.replace(/^--?(?=\w)/, ''));
    },
    Property: ({ key, computed }) => {
      if (key.type === 'Identifier' && !computed) found.add(key.name);
    },
  });
  return found;
}

/** What a file of a program family declares and reads. */
export interface OptionUse {
  /** The path without its extension. */
  readonly name: string;
  readonly imports: readonly string[];
  readonly mentions: ReadonlySet<string>;
  /** The options that are declared as working, each with its file and line. */
  readonly working: readonly { readonly key: string; readonly place: string }[];
}

/** Empty for a test, and for a file outside the program families. */
export function optionUseIn(source: Source): OptionUse[] {
  const { path, isTest } = source;
  if (!path.startsWith('src/programs/') || isTest) return [];
  const declared = optionDeclarations(source);
  const working = declared
    .filter(({ option }) => !option.support)
    .map(({ option, node }) => ({ key: option.key, place: `${path}:${source.lineOf(node)}` }));
  const imports = source.imports().map((each) => each.path);
  return [{ name: path.replace(/\.ts$/, ''), imports, mentions: mentionsIn(source, declared), working }];
}

/**
 * Finds options that are declared as working and that nothing reads. An option counts as read if its key occurs in its own
 * file, or in a file of the same family that imports it or is imported by it. A file `options.ts` serves its whole folder.
 */
export function unreadOptions(files: readonly OptionUse[]): string[] {
  return files.flatMap(({ name, imports, working }) => {
    if (working.length === 0) return [];
    const family = `${dirname(name).split('/').slice(0, 4).join('/')}/`;
    const folder = basename(name) === 'options' ? `${dirname(name)}/` : undefined;
    const readers = files.filter(
      (other) =>
        other.name === name ||
        (folder !== undefined && other.name.startsWith(folder)) ||
        (other.name.startsWith(family) && (imports.includes(other.name) || other.imports.includes(name))),
    );
    return working
      .filter(({ key }) => !readers.some(({ mentions }) => mentions.has(key)))
      .map(
        ({ key, place }) =>
          `${place}: nothing reads the option ${key}: implement it, or declare it as harmless or unsimulated`,
      );
  });
}
