import { prebuilt } from 'virtual:start-worlds';
import type { World } from '../../world/world';
import { unfoldWorld } from './folded-world';

/** The start world when no lab is open, and the first lab's. */
export const FIRST_WORLD = 'bare';

/** The world that somebody probably wants first, on its way while the engine is loaded and the store is asked for a saved one. */
let early: { readonly name: string; readonly response: Promise<Response>; abort(): void } | null = null;

/** Begins to fetch a start world made at build time, before anybody has asked for it. */
export function expectWorld(name: string): void {
  const address = prebuilt(name);
  if (address === undefined) return;
  const controller = new AbortController();
  const response = fetch(address, { signal: controller.signal });
  // Whoever takes it hears of the failure; nobody may.
  response.catch(() => {});
  early = { name, response, abort: () => controller.abort() };
}

/** The expected world's response, once; another expected world isn't wanted any more. */
export function takeEarly(name: string | null): Promise<Response> | undefined {
  const taken = early;
  early = null;
  if (taken?.name === name) return taken?.response;
  taken?.abort();
  return undefined;
}

/** A start world made at build time; undefined when there is none, or when it can't be fetched. */
export async function fetchWorld(name: string): Promise<World | undefined> {
  const folded = await fetchPrebuilt<Parameters<typeof unfoldWorld>[0]>(name);
  return folded && unfoldWorld(folded);
}

export async function fetchPrebuilt<Content>(name: string): Promise<Content | undefined> {
  const address = prebuilt(name);
  if (address === undefined) return undefined;
  try {
    const response = await (takeEarly(name) ?? fetch(address));
    return response.ok ? await response.json() : undefined;
  } catch {
    return undefined;
  }
}
