import { entryOf, setEntry } from '../../../kernel/records';
import { LioError } from '../../../servers/lio/state';
import { underlined } from './console';
import { groupCommands } from './groups';
import { listing } from './listing';
import { type Command, type Context, endOf, integer, pathOf, type Trail, walk } from './node';
import { preference } from './preferences';

const INTRODUCTION = `
${underlined('GENERALITIES')}The target's objects form a tree. \`ls\` shows it, \`cd\` moves in it, and
each object has commands of its own. Tab completes paths, commands and
parameters. Changes count at once, and last until the next boot unless
\`saveconfig\` or \`exit\` writes them down.

${underlined('COMMAND SYNTAX')}[TARGET_PATH] COMMAND_NAME [OPTIONS]

${underlined('AVAILABLE COMMANDS')}The following commands are available in the
current path:
`;

/** Makes a path the current one. */
export function goTo({ preferences }: Context, path: string): void {
  if (preferences.visited[preferences.at] === path) return;
  preferences.visited = [...preferences.visited.slice(0, ++preferences.at), path];
}

function stepInHistory({ preferences, out }: Context, step: number): void {
  const path = preferences.visited[preferences.at + step];
  if (path !== undefined) preferences.at += step;
  out.info(path ? `Taking you back to ${path}.` : `Reached ${step < 0 ? 'begining' : 'the end'} of path history.`);
}

function bookmarksCommand(context: Context, trail: Trail): Command {
  const { out } = context;
  const { bookmarks } = context.preferences;
  return {
    parameters: 'action [bookmark]',
    help: 'Gives this path a name (add) that stands for it as @name; del, go and show do the rest.',
    values: { action: () => ['add', 'del', 'go', 'show'], bookmark: () => Object.keys(bookmarks) },
    run({ action = '', bookmark }) {
      const all = Object.entries(bookmarks).map(([name, path]) => `${underlined(name, '-')}${path}\n\n`);
      if (action === 'show') return out.raw(`\n${underlined('BOOKMARKS')}\n${all.join('') || 'No bookmarks yet.\n'}`);
      if (!bookmark || !['add', 'del', 'go'].includes(action))
        throw new LioError("Syntax error, see 'help bookmarks'.");
      const isKnown = Object.hasOwn(bookmarks, bookmark);
      if (isKnown === (action === 'add'))
        throw new LioError(isKnown ? `Bookmark ${bookmark} already exists.` : `No such bookmark ${bookmark}.`);
      if (action === 'go') return goTo(context, pathOf(walk(context, trail, `@${bookmark}`)));
      if (action === 'add') setEntry(bookmarks, bookmark, pathOf(trail));
      else delete bookmarks[bookmark];
      out.info(action === 'add' ? `Bookmarked ${pathOf(trail)} as ${bookmark}.` : `Deleted bookmark ${bookmark}.`);
    },
  };
}

/** All commands of an object: those that every one has, and its own. */
export function commandsAt(context: Context, trail: Trail): Readonly<Record<string, Command>> {
  const { out, preferences } = context;
  const node = endOf(trail);
  const syntax = (name: string) => `${`${name} ${entryOf(commands, name)?.parameters ?? ''}`.trim()} `;
  const commands: Record<string, Command> = {
    ...groupCommands(context, node),
    bookmarks: bookmarksCommand(context, trail),
    cd: {
      parameters: '[path]',
      help: 'Goes to a path; < and > go back and forth. Without one, choose with the arrow keys and Enter.',
      run: ({ path = '.' }) =>
        path === '<' || path === '>'
          ? stepInHistory(context, path === '<' ? -1 : 1)
          : goTo(context, pathOf(walk(context, trail, path))),
    },
    // Leaving is the shell's business.
    exit: { help: 'Leaves the shell.', run() {} },
    help: {
      parameters: '[topic]',
      help: 'Lists the commands of this path, or explains one.',
      values: { topic: () => Object.keys(commands) },
      run({ topic }) {
        if (topic === undefined)
          return out.raw(
            `${INTRODUCTION}\n${Object.keys(commands)
              .sort()
              .map((name) => `  - ${syntax(name)}\n`)
              .join('')}`,
          );
        if (!Object.hasOwn(commands, topic)) throw new LioError(`Cannot find help topic ${topic}.`);
        out.raw(
          `\n${underlined('SYNTAX')}${syntax(topic)}\n\n\n${underlined('DESCRIPTION')}\n${entryOf(commands, topic)?.help}\n`,
        );
      },
    },
    ls: {
      parameters: '[path] [depth]',
      help: 'Shows the tree below a path, so many levels deep.',
      run({ path = '.', depth = preference(preferences, 'tree_max_depth') }) {
        const rows = listing(
          context,
          endOf(walk(context, trail, path)),
          integer(depth, 'The tree depth must be a number.'),
        );
        out.display(rows.map(({ line }) => line).join('\n'));
      },
    },
    pwd: { help: 'Shows the whole current path.', run: () => out.display(pathOf(trail)) },
    // Every command reads the tree again.
    refresh: { help: 'Reads the objects from the kernel anew.', run() {} },
    status: {
      help: 'Shows the summary of this object.',
      run: () => out.info(`Status for ${pathOf(trail)}: ${node.summary ?? ''}`),
    },
    ...node.commands,
  };
  return commands;
}
