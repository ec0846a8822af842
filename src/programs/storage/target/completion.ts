import { entryOf } from '../../../kernel/records';
import { peekInode } from '../../../machine/files';
import { commandsAt } from './commands';
import { groupsOf } from './groups';
import { isKeyword, parseLine, signature } from './line';
import { type Context, endOf, follow, type Trail } from './node';

const folderOf = (path: string) => path.slice(0, path.lastIndexOf('/') + 1);

function objects(from: Trail, typed: string): string[] {
  const { trail, missing } = follow(from, folderOf(typed));
  return missing ? [] : (endOf(trail).children?.() ?? []).map(({ name }) => `${folderOf(typed)}${name}/`);
}

function files({ machine, absolute }: Context, typed: string): string[] {
  const folder = peekInode(machine, absolute(folderOf(typed) || '.'));
  if (folder?.kind !== 'directory') return [];
  return Object.entries(folder.entries).map(
    ([name, { kind }]) => `${folderOf(typed)}${name}${kind === 'directory' ? '/' : ''}`,
  );
}

/** What Tab offers for the word that is being typed. */
export function complete(context: Context, here: Trail, before: string, typed: string): readonly string[] {
  const { path, name, words } = parseLine(before);
  const { trail, missing } = follow(here, path ?? '.');
  const commands = missing ? {} : commandsAt(context, trail);
  if (!name) return [...(path ? [] : objects(here, typed)), ...Object.keys(commands)];
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (!command) return [];
  const values = (parameter: string, begun: string) => {
    if (parameter === 'path') return objects(trail, begun);
    if (/dev$|file$/.test(parameter)) return files(context, begun);
    if (/^(write_|add_|clear_|confirm|sparse|readonly|nullio|save$)/.test(parameter)) return ['true', 'false'];
    return entryOf(command.values, parameter)?.() ?? [];
  };
  const { names, further } = signature(command);
  if (isKeyword(typed)) {
    const [keyword = '', begun = ''] = typed.split('=');
    return names.includes(keyword) ? values(keyword, begun).map((value) => `${keyword}=${value}`) : [];
  }
  if (further !== 'none' && words[0])
    return Object.keys(entryOf(groupsOf(context, endOf(trail)), words[0])?.defaults ?? {}).map((each) =>
      further === 'keywords' ? `${each}=` : each,
    );
  const open = names
    .slice(words.filter((word) => !isKeyword(word)).length)
    .filter((each) => !words.some((word) => word.startsWith(`${each}=`)));
  const next = values(open[0] ?? '', typed).filter((value) => value.startsWith(typed));
  return next.length > 0 ? next : open.map((each) => `${each}=`);
}
