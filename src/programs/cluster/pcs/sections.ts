import { entryOf } from '../../../kernel/records';
import { cluster } from './cluster/cluster';
import { property } from './property';
import { resource } from './resource/resource';
import type { Router } from './router';
import { status } from './status/status';

/** The sections of pcs. Those that a first lab doesn't use are downloaded when they are typed. */
const LOADERS: Readonly<Record<string, () => Promise<Router>>> = {
  acl: async () => (await import('./acl')).acl,
  alert: async () => (await import('./alert')).alert,
  booth: async () => (await import('./booth/booth')).booth,
  client: async () => (await import('./client')).client,
  cluster: async () => cluster,
  config: async () => (await import('./config')).config,
  constraint: async () => (await import('./constraint/constraint')).constraint,
  dr: async () => (await import('./dr')).dr,
  host: async () => (await import('./host')).host,
  node: async () => (await import('./node')).node,
  pcsd: async () => (await import('./pcsd')).pcsd,
  property: async () => property,
  qdevice: async () => (await import('./quorum/provider')).qdevice,
  quorum: async () => (await import('./quorum/quorum')).quorum,
  resource: async () => resource,
  status: async () => status,
  stonith: async () => (await import('./stonith/stonith')).stonith,
  tag: async () => (await import('./tag')).tag,
};

export const sectionNames: readonly string[] = Object.keys(LOADERS);

const loaded = new Map<string, Router>();

/** Undefined for a word that is no section. */
export async function loadSection(name: string): Promise<Router | undefined> {
  const router = loaded.get(name) ?? (await entryOf(LOADERS, name)?.());
  if (router) loaded.set(name, router);
  return router;
}
