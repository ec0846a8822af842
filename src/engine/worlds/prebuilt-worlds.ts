import { labWorlds, prebuilt } from 'virtual:start-worlds';
import { entryOf } from '../../kernel/records';
import { ownerOf } from '../../lab/steps/outline';
import { type FoldedWorld, type Parts, unfoldParts, unfoldWorld } from '../../lab/worlds/folded-world';
import type { World } from '../../world/world';
import { fetchFile } from '../downloads/download';
import type { LabPreview } from '../labs/preview';
import { fetchCheckpoints } from '../steps/checkpoint-file';

/** The start world when no lab is open, and the first lab's. */
export const FIRST_WORLD = 'bare';

/** Downloads that began before anybody asked for them. Each is used once, because unfolding changes it. */
const early = new Map<string, Promise<unknown>>();

const previews = new Map<string, Promise<LabPreview | undefined>>();

let common: Promise<Parts | undefined> | undefined;

/** Starts to download a lab's start world, or else `world`, while the engine is still loading. */
export function expectWorldOf(lab: string | undefined, world = FIRST_WORLD): void {
  const name = labWorlds.get(lab ?? '') ?? world;
  early.set(name, fetchPrebuilt(name));
  void commonParts();
  if (lab !== undefined) void fetchPreview(lab);
}

export function fetchPreview(lab: string): Promise<LabPreview | undefined> {
  const preview = previews.get(lab) ?? fetchPrebuilt<LabPreview>(`preview/${lab}`);
  previews.set(lab, preview);
  return preview;
}

/** A start world made at build time; undefined when there is none. */
export async function fetchWorld(name: string): Promise<World | undefined> {
  const lab = name.replace(/^lab\//, '');
  const owner = lab === name ? undefined : ownerOf(lab);
  if (owner === undefined || prebuilt(name) !== undefined) return fetchFolded<World>(name);

  // The checkpoints of a lab with steps are much alike, so they share a file. Only the first has its own.
  return entryOf(await fetchFolded<Record<string, World>>(`steps/${owner}`), lab);
}

async function fetchFolded<Content>(name: string): Promise<Content | undefined> {
  if (prebuilt(name) === undefined) return undefined;
  const [folded, parts] = await Promise.all([fetchPrebuilt<FoldedWorld>(name), commonParts()]);
  return folded && parts && (unfoldWorld(folded, parts) as Content);
}

function commonParts(): Promise<Parts | undefined> {
  common ??= fetchPrebuilt<Parts>('common').then((parts) => parts && unfoldParts(parts));
  return common;
}

export async function fetchPrebuilt<Content>(name: string): Promise<Content | undefined> {
  const started = early.get(name);
  early.delete(name);
  if (started) return started as Promise<Content | undefined>;
  const url = prebuilt(name);
  if (url === undefined) return undefined;

  return name.startsWith('steps/')
    ? fetchCheckpoints<Content>(url)
    : fetchFile(url, async (body) => JSON.parse(await body.text()) as Content);
}
