import { basename, dirname } from 'node:path/posix';
import type { ESTree } from 'vite';
import { optionDeclarations } from '../support/option-declarations';
import type { Source } from './source';

/** A comment that lists keys which the code builds at run time. `*` stands for all of the file's options. */
const COMPUTED = /^ Read by computed key: (.*)/;

/** String literals and property names outside the declarations: the ways in which code can name an option's key. */
export function mentionsIn(source: Source): Set<string> {
  const declarations = new Set<ESTree.Span>(optionDeclarations(source).map(({ node }) => node));
  const found = new Set(source.comments.flatMap(({ value }) => COMPUTED.exec(value)?.[1]?.split(' ') ?? []));
  if (found.has('*')) for (const { option } of optionDeclarations(source)) found.add(option.key);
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

/**
 * Finds options that are declared as working and that nothing reads. An option counts as read if its key occurs in its own
 * file, or in a file of the same family that imports it or is imported by it. A file `options.ts` serves its whole folder.
 */
export function unreadOptions(sources: readonly Source[]): string[] {
  const files = sources
    .filter(({ path, isTest }) => path.startsWith('src/programs/') && !isTest)
    .map((source) => ({
      source,
      name: source.path.replace(/\.ts$/, ''),
      imports: source.imports().map(({ path }) => path),
      mentions: mentionsIn(source),
    }));
  return files.flatMap(({ source, name, imports }) => {
    const working = optionDeclarations(source).filter(({ option }) => !option.support);
    if (working.length === 0) return [];
    const family = `${dirname(name).split('/').slice(0, 4).join('/')}/`;
    const readers = files.filter(
      (other) =>
        other.name === name ||
        (basename(name) === 'options' && other.name.startsWith(`${dirname(name)}/`)) ||
        (other.name.startsWith(family) && (imports.includes(other.name) || other.imports.includes(name))),
    );
    return working
      .filter(({ option }) => !readers.some(({ mentions }) => mentions.has(option.key)))
      .map(({ option, node }) => {
        const { line, problem } = source.finding(node, `nothing reads the option ${option.key}`);
        return `${source.path}:${line}: ${problem}: implement it, or declare it as harmless or unsimulated`;
      });
  });
}
