import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  statSync,
  utimesSync,
} from 'node:fs';
import module from 'node:module';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { privateFolder } from '../bin/private-folder.mjs';
import { publish } from './publish.mjs';
import { mapStackTraces } from './stack-traces.mjs';

const ROOT = resolve(import.meta.dirname, '..');
/** What a bundle can be made of. */
const SOURCES = ['src', 'content', 'test', 'bench', 'tools', 'package-lock.json'];
/** No bundle has these many files, and a test run may rewrite the baselines while other checks use a bundle. */
const TEST_DATA = ['cases', 'recordings', 'released', 'conformance/baseline'].map((path) => join(ROOT, 'test', path));
/** The command imports nothing from these, so editing them neither bundles it again nor repeats its checks. */
const OUTSIDE_COMMAND = ['src/pages', 'test', 'bench'].map((path) => join(ROOT, path));
const COMMAND = 'src/cli/main.ts';
/** A process reads its bundle's few files early on: one that nobody started for so long is in nobody's way. */
const UNUSED_MS = 3_600_000;
const MAIN = 'main.mjs';

/**
 * Imports a TypeScript file of this package, by its path from the root. It runs as a bundle, which is made when there is
 * none of the sources as they are now: that takes seconds, starting it doesn't.
 */
export async function load(file) {
  const name = relative(ROOT, resolve(ROOT, file)).replace(/\W/g, '-');
  const bundle = join(cache(), `${name}-${fingerprint(file === COMMAND ? OUTSIDE_COMMAND : TEST_DATA)}`);
  if (!existsSync(bundle)) await make(file, bundle);
  const now = new Date();
  utimesSync(bundle, now, now);
  mapStackTraces(bundle);
  // In the bundle's folder, so that both are removed together.
  module.enableCompileCache(bundle);
  return await import(pathToFileURL(join(bundle, MAIN)).href);
}

/** In a process of its own, so that the bundler leaves nothing behind in this one. Renamed when it is whole. */
async function make(file, bundle) {
  const folder = resolve(bundle, '..');
  const unfinished = mkdtempSync(join(folder, 'unfinished-'));
  const { status } = spawnSync(
    process.execPath,
    [join(import.meta.dirname, 'vite-bundle.mjs'), file, join(unfinished, MAIN)],
    {
      cwd: ROOT,
      stdio: ['ignore', 2, 2],
    },
  );
  if (status !== 0) {
    rmSync(unfinished, { recursive: true });
    process.exit(1);
  }
  await publish(unfinished, bundle);
  for (const other of readdirSync(folder)) {
    const path = join(folder, other);
    const { mtimeMs } = statSync(path, { throwIfNoEntry: false }) ?? { mtimeMs: Date.now() };
    if (Date.now() - mtimeMs > UNUSED_MS) rmSync(path, { recursive: true, force: true });
  }
}

/** Where bundles are kept: with the installed packages, or in the system's temporary folder when that can't be written. */
function cache() {
  // Worktrees may share their packages by a link; source maps need the place where a bundle really lies.
  const folder = join(realpathSync(join(ROOT, 'node_modules')), '.cache', 'quorate');
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
    return folder;
  } catch {
    return privateFolder();
  }
}

/** Changes when any source outside the `skipped` folders does: its name, size or time. */
function fingerprint(skipped) {
  const hash = createHash('sha1').update(ROOT);
  const add = (path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isFile()) hash.update(`${path} ${stats.size} ${stats.mtimeMs}\n`);
    if (stats?.isDirectory() && !skipped.includes(path)) for (const name of readdirSync(path)) add(join(path, name));
  };
  for (const source of SOURCES) add(join(ROOT, source));
  return hash.digest('hex').slice(0, 16);
}
