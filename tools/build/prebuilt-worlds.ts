import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { publish } from '../publish.mjs';
import { filesBelow, ROOT, sourcePath } from './graph.ts';
import type { Job } from './world-names.ts';
import { type Made, WorldPool } from './world-pool.ts';

const CACHE = join(ROOT, 'node_modules/.cache/quorate-worlds');
/** With package-lock.json, everything that a start world can depend on. */
const INPUTS = ['src', 'content', 'labs', 'tools/build'];
const NOT_INPUTS =
  /^src\/(pages\/(?!shared\/markdown\/blocks)|cli\/|conformance\/)|\.test\.ts$|\/examples\/|^tools\/build\/(?!make-worlds|labs|pack-checkpoints)/;

let knownStamp: string | undefined;

/** A hash of the inputs rather than of the worlds, so that bundling need not wait for them. It is also the cache key. */
function stamp(): string {
  if (knownStamp) return knownStamp;
  const hash = createHash('sha1');
  for (const path of [...filesBelow(INPUTS).map(sourcePath).sort(), 'package-lock.json'])
    if (!NOT_INPUTS.test(path)) hash.update(`${path}\0`).update(readFileSync(join(ROOT, path)));
  knownStamp = hash.digest('hex').slice(0, 8);
  return knownStamp;
}

const isCompressed = (name: string) => name.startsWith('steps/');

export const worldFile = (name: string): string =>
  `assets/world-${name.replace('/', '-')}-${stamp()}.${isCompressed(name) ? 'bin' : 'json'}`;

/** What to write for the text that a job has made. */
export const fileContent = (name: string, text: string): string | Buffer =>
  isCompressed(name) ? Buffer.from(text, 'base64') : text;

const pool = new WorldPool();
const jobs = new Map<Job, Promise<Made>>();

const cacheFile = (job: Job) => join(CACHE, stamp(), `${job.replace('/', '-')}.json`);

export const isMade = (job: Job): boolean => existsSync(cacheFile(job));

/** Does a job once, or reads what an earlier build has made. */
export function made(job: Job): Promise<Made> {
  const result =
    jobs.get(job) ??
    (isMade(job)
      ? Promise.resolve<Made>(JSON.parse(readFileSync(cacheFile(job), 'utf8')))
      : pool.make(job).then((files) => keep(job, files)));
  jobs.set(job, result);
  return result;
}

export const hurry = (job: Job): void => pool.hurry(job);

/** Keeps only the latest worlds. Another build may be running, so the file appears whole or not at all. */
async function keep(job: Job, files: Made): Promise<Made> {
  mkdirSync(join(CACHE, stamp()), { recursive: true });
  for (const name of readdirSync(CACHE))
    if (name !== stamp()) rmSync(join(CACHE, name), { recursive: true, force: true });
  const unfinished = `${cacheFile(job)}.${process.pid}`;
  writeFileSync(unfinished, JSON.stringify(files));
  await publish(unfinished, cacheFile(job));
  return files;
}

/** The texts of files, which are given with the jobs that make them. */
export async function madeFiles(files: ReadonlyMap<string, Job>): Promise<Map<string, string>> {
  const entries = [...files].map(async ([name, job]) => [name, (await made(job)).files[name] as string] as const);
  return new Map(await Promise.all(entries));
}
