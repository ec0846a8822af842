// Preloaded into each Node process of a traced check. Appends the project's paths that it reads to the file QUORATE_READ_LOG.
const fs = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
const { resolve, sep } = require('node:path');
const { fileURLToPath } = require('node:url');

const ROOT = process.env.QUORATE_READ_ROOT + sep;
const READERS = ['copyFile', 'cp', 'createReadStream', 'open', 'opendir', 'readFile', 'readdir'];
const PROBES = ['access', 'exists'];

// Written at once, because a test may kill the process.
const log = fs.openSync(process.env.QUORATE_READ_LOG, 'a');
const seen = new Set();

/** `Snapshot.ofPath` explains the suffixes. */
function note(target, suffix) {
  const name = target instanceof URL && target.protocol === 'file:' ? fileURLToPath(target) : target;
  if (typeof name !== 'string') return;

  const path = resolve(name) + suffix;
  if (seen.has(path) || !path.startsWith(ROOT) || path.startsWith(`${ROOT}node_modules`)) return;

  seen.add(path);
  fs.writeSync(log, `${path.slice(ROOT.length).replaceAll(sep, '/')}\n`);
}

function watch(module, name, suffix) {
  if (!module[name]) return;

  module[name] = new Proxy(module[name], {
    apply(read, self, args) {
      const isRecursive = args.some((options) => options?.recursive);
      note(args[0], isRecursive ? sep : suffix);
      return Reflect.apply(read, self, args);
    },
  });
}

for (const name of [...READERS, ...PROBES]) {
  const suffix = PROBES.includes(name) ? '?' : '';
  watch(fs, name, suffix);
  watch(fs, `${name}Sync`, suffix);
  watch(fs.promises, name, suffix);
}
syncBuiltinESMExports();
