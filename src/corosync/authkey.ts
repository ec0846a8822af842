/** The key with which knet encrypts and signs its packets. */
import { bytesOf } from '../machine/bytes';
import { lookup, normalizePath, readFileIfThere } from '../machine/files';
import type { CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import { type CorosyncConfig, valueUnder } from './config';

export const AUTHKEY = '/etc/corosync/authkey';
/** The length of the shortest key that corosync accepts. */
const KEY_BITS = 1024;
/** corosync reads no more of a key than this. */
const LONGEST_KEY = 4096;

export const usesKey = ({ crypto }: CorosyncSettings): boolean => crypto.cipher !== 'none' || crypto.hash !== 'none';

/** The file that holds the key; undefined if corosync.conf has the key itself. */
function keyFile(config: CorosyncConfig): string | undefined {
  const isInline = valueUnder(config, ['totem'], 'key') !== undefined;
  return valueUnder(config, ['totem'], 'keyfile') ?? (isInline ? undefined : AUTHKEY);
}

function keyOf(machine: Machine, config: CorosyncConfig): string | undefined {
  const path = keyFile(config);
  return path === undefined ? valueUnder(config, ['totem'], 'key') : readFileIfThere(machine, normalizePath(path, '/'));
}

export function cryptoProblem(machine: Machine, config: CorosyncConfig, settings: CorosyncSettings): string | null {
  if (!usesKey(settings)) return null;
  if (settings.crypto.hash === 'none') return 'crypto_cipher requires crypto_hash with value other than none';

  const path = keyFile(config);
  if (path !== undefined && lookup(machine, normalizePath(path, '/'))?.kind === 'directory')
    return `Could not read ${path}: Is a directory`;

  const key = keyOf(machine, config);
  if (key === undefined) return `Could not open ${path}: No such file or directory`;

  const bits = 8 * bytesOf(key).length;
  if (bits >= KEY_BITS) return null;
  return path === undefined
    ? 'key is too short'
    : `Could only read ${bits} bits of minimum ${KEY_BITS} bits from ${path}.`;
}

/** An FNV-1a hash, which is sufficient for comparing keys. Null without encryption. */
export function keyDigest(machine: Machine, config: CorosyncConfig, settings: CorosyncSettings): string | null {
  if (!usesKey(settings)) return null;

  const text = (keyOf(machine, config) ?? '').slice(0, LONGEST_KEY);
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193) >>> 0;
  return `${hash.toString(16).padStart(8, '0')}-${text.length}`;
}
