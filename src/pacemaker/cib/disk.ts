import { recover } from '../../kernel/expected-errors';
import { findGroup, findUser } from '../../machine/accounts';
import { exists, makeDirectory, readFileIfThere, writeFile } from '../../machine/files';
import { hasRoom } from '../../storage/full-disk';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { formatXml } from '../../xml/format';
import { parseXml, XmlError } from '../../xml/parse';
import { childNamed } from '../../xml/walk';
import { releaseOf } from '../release/profile';
import { unixMs } from '../time';
import { diskDigest } from './digest';
import { newCib } from './empty';

const DIRECTORY = '/var/lib/pacemaker/cib';
export const CIB_PATH = `${DIRECTORY}/cib.xml`;
/** The number of archived CIB versions kept beside cib.xml. */
const SERIES_LENGTH = 100;

/** The CIB that the CIB manager loaded from disk at startup. */
export interface StoredCib {
  cib: Element;
  /**
   * `missing` means a new node. `corrupt` means that cib.xml was unreadable or edited by hand, so a backup or an empty
   * CIB was loaded.
   */
  found: 'good' | 'missing' | 'corrupt';
}

/** Reads the stored configuration, falling back to the archived versions and then to an empty one. */
export function readStoredCib(machine: Machine, empty: Element = newCib(0)): StoredCib {
  const text = readFileIfThere(machine, CIB_PATH);
  const primary = readVerifiedCib(machine, CIB_PATH);
  if (primary) return { cib: withStatus(primary), found: 'good' };
  const found = text === undefined ? 'missing' : 'corrupt';
  for (let number = lastNumber(machine); number > 0; number--) {
    const archived = readVerifiedCib(machine, `${DIRECTORY}/cib-${number}.raw`);
    if (archived) return { cib: withStatus(archived), found };
  }
  return { cib: empty, found };
}

/** Reads a CIB file. Returns null if it is missing, malformed or does not match its digest. */
function readVerifiedCib(machine: Machine, path: string): Element | null {
  const text = readFileIfThere(machine, path);
  if (text === undefined) return null;
  return recover(XmlError, null, () => {
    const cib = parseXml(text, { comments: true });
    const digest = readFileIfThere(machine, `${path}.sig`)?.trim();
    return cib.name === 'cib' && (digest === undefined || digest === diskDigest(cib)) ? cib : null;
  });
}

/**
 * Adds an empty status section to a stored CIB and removes `dc-uuid`, since there is no DC before the first election.
 */
function withStatus(stored: Element): Element {
  const attributes = { ...stored.attributes };
  delete attributes['dc-uuid'];
  const children = childNamed(stored, 'status')
    ? stored.children
    : [...stored.children, { name: 'status', attributes: {}, children: [] }];
  return { ...stored, attributes, children };
}

function lastNumber(machine: Machine): number {
  const number = Number.parseInt(readFileIfThere(machine, `${DIRECTORY}/cib.last`) ?? '0', 10);
  return Number.isNaN(number) ? 0 : number;
}

/** A new version is written beside the old one, and is about as large. */
export function hasRoomForCib(machine: Machine): boolean {
  return hasRoom(machine, `${DIRECTORY}/cib.new`, readFileIfThere(machine, CIB_PATH) ?? '<cib/>');
}

/** Writes the configuration (without status) and its digest; the version before it is archived. */
export function storeCib(world: World, machine: Machine, cib: Element): void {
  const time = unixMs(world);
  const owner = {
    time,
    mode: 0o600,
    uid: findUser(machine, 'hacluster')?.uid ?? 0,
    gid: findGroup(machine, 'haclient')?.gid ?? 0,
  };
  if (!exists(machine, DIRECTORY))
    makeDirectory(machine, DIRECTORY, { time, mode: 0o750, parents: true, uid: owner.uid, gid: owner.gid });
  const previous = readFileIfThere(machine, CIB_PATH);
  if (previous !== undefined) {
    const number = (lastNumber(machine) % SERIES_LENGTH) + 1;
    writeFile(machine, `${DIRECTORY}/cib-${number}.raw`, previous, owner);
    writeFile(machine, `${DIRECTORY}/cib-${number}.raw.sig`, readFileIfThere(machine, `${CIB_PATH}.sig`) ?? '', owner);
    writeFile(machine, `${DIRECTORY}/cib.last`, String(number), { ...owner, mode: 0o640 });
  }
  rewriteStoredCib(world, machine, cib, owner);
}

/** Writes cib.xml and its digest without archiving the previous version. */
export function rewriteStoredCib(world: World, machine: Machine, cib: Element, owner = { time: unixMs(world) }): void {
  const stored = { ...cib, children: cib.children.filter((child) => child.name !== 'status') };
  stored.attributes = { ...stored.attributes, num_updates: '0' };
  writeFile(machine, CIB_PATH, formatXml(stored, releaseOf(world).cib.xmlStyle), owner);
  writeFile(machine, `${CIB_PATH}.sig`, diskDigest(stored), owner);
}
