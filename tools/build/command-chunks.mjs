const COMMAND = /\/src\/cli\/main\.ts$/;

/**
 * Output options that split the `quorate` command by which subcommands use a module, at their start or later. Node keeps the
 * text of every file that it has loaded, so in one file the simulator would cost the class server and the log reader 70 MB.
 * If the bundle has a `library` entry too, the modules that it can reach get chunks of their own, free of Node's modules.
 */
export function commandChunks(entry, library) {
  const main = entry.replaceAll('\\', '/');
  if (!COMMAND.test(main)) return { codeSplitting: false };
  let names;
  const name = (id, context) => {
    names ??= chunkNames(main, library?.replaceAll('\\', '/'), context);
    return names.get(id) ?? null;
  };
  return {
    // A module still runs only when it is imported, whatever else its chunk holds.
    strictExecutionOrder: true,
    chunkFileNames: '[name]-[hash].mjs',
    codeSplitting: { groups: [{ name, includeDependenciesRecursively: false }] },
  };
}

function chunkNames(main, library, context) {
  const subcommands = context.getModuleInfo(main).dynamicallyImportedIds.concat(library ?? []);
  const names = new Map([...importedBy(main, context, false)].map((id) => [id, 'shared']));
  for (const lazily of [false, true]) {
    const users = subcommands.map((subcommand) => importedBy(subcommand, context, lazily));
    for (const id of users.flatMap((used) => [...used]))
      if (!names.has(id)) names.set(id, (lazily ? 'later-' : 'start-') + users.map((used) => +used.has(id)).join(''));
  }

  if (library) for (const id of importedBy(library, context, true)) names.set(id, `library-${names.get(id)}`);
  return names;
}

function importedBy(root, context, lazily) {
  const found = new Set([root]);
  for (const id of found) {
    const { importedIds = [], dynamicallyImportedIds = [] } = context.getModuleInfo(id) ?? {};
    for (const next of [...importedIds, ...(lazily ? dynamicallyImportedIds : [])]) found.add(next);
  }
  return found;
}
