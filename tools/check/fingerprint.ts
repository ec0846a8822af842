import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { externalFolders } from '../external-data';
import { listFiles, listFolder } from '../folders';
import { DURATION_FILES } from './durations';

/** What git, npm, the builds and the tests write at the top of a checkout. */
const OUTPUT = /^(\.git|node_modules|dist(-\w+)?|coverage|test-results|playwright-report|quorate\.zip)$/;

export const digestOf = (content: string | Uint8Array): string => createHash('sha1').update(content).digest('hex');

/** A run takes a fingerprint after each check, and reads again only the files that were written meanwhile. */
const digests = new Map<string, string>();

function digestOfFile(path: string): string {
  const stats = statSync(path, { bigint: true, throwIfNoEntry: false });
  if (!stats?.isFile()) return '';

  const version = `${path} ${stats.size} ${stats.ctimeNs}`;
  const digest = digests.get(version) ?? digestOf(readFileSync(path));
  digests.set(version, digest);
  return digest;
}

/** The same in every copy of a folder. It needs no git, so that a downloaded copy can be tested too. */
export function digestOfSources(root: string): string {
  const pathsAt = (name: string) => {
    const isFolder = statSync(join(root, name), { throwIfNoEntry: false })?.isDirectory();
    return isFolder ? listFiles(join(root, name)).map((path) => `${name}/${path}`) : [name];
  };
  const paths = listFolder(root)
    .filter((name) => !OUTPUT.test(name))
    .flatMap(pathsAt)
    .filter((path) => !DURATION_FILES.includes(path));

  return digestOf(paths.map((path) => `${path} ${digestOfFile(join(root, path))}`).join('\n'));
}

/** Changes with any file of the checkout or of the external data, and with Node and the platform. */
export function fingerprintOf(root: string): string {
  const folders = [root, ...externalFolders().filter((folder) => existsSync(folder))];

  return digestOf([process.version, process.platform, process.arch, ...folders.map(digestOfSources)].join());
}
