// Preloaded into each Node process of a traced check. Appends the project's paths that it reads to the file QUORATE_READ_LOG.
const fs = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
const { resolve, sep } = require('node:path');
const { fileURLToPath } = require('node:url');

const ROOT = process.env.QUORATE_READ_ROOT + sep;
const READERS = ['access', 'copyFile', 'cp', 'createReadStream', 'exists', 'open', 'opendir', 'readFile', 'readdir'];

// Written at once, because a test may kill the process.
const log = fs.openSync(process.env.QUORATE_READ_LOG, 'a');
const seen = new Set();

function note(target, isRecursive) {
  const name = target instanceof URL && target.protocol === 'file:' ? fileURLToPath(target) : target;
  if (typeof name !== 'string') return;

  const path = resolve(name) + (isRecursive ? sep : '');
  if (seen.has(path) || !path.startsWith(ROOT) || path.startsWith(`${ROOT}node_modules`)) return;

  seen.add(path);
  fs.writeSync(log, `${path.slice(ROOT.length).replaceAll(sep, '/')}\n`);
}

function watch(module, name) {
  if (!module[name]) return;

  module[name] = new Proxy(module[name], {
    apply(read, self, args) {
      note(
        args[0],
        args.some((options) => options?.recursive),
      );
      return Reflect.apply(read, self, args);
    },
  });
}

for (const name of READERS) {
  watch(fs, name);
  watch(fs, `${name}Sync`);
  watch(fs.promises, name);
}
syncBuiltinESMExports();
