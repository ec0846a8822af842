import { gzipSync, strFromU8, strToU8 } from 'fflate';
import type { World } from '../../world/world';
import { bytesOf, contentOf } from '../format/files';
import { LIMITS } from '../format/limits';
import { FILES } from '../format/mistakes';
import type { Lab } from '../format/model';
import { gunzip } from '../format/pack';
import { SEALED_START } from '../format/sitting-key';
import { unfoldWorld, WorldFolder } from './folded-world';
import { rememberStart } from './starts';

export function packSealedStart(world: World): string {
  const text = JSON.stringify(new WorldFolder([]).fold(world));
  return contentOf(SEALED_START, gzipSync(strToU8(text), { mtime: 0 }));
}

/** Unlike an exported world, it is not reseeded or run, because the server replays the input from this very state. */
export function sealedStartOf(lab: Lab): World {
  const bytes = gunzip(bytesOf(lab.files[SEALED_START] ?? ''), SEALED_START, LIMITS.world, FILES.world('gzip'));
  const packed = unfoldWorld(JSON.parse(strFromU8(bytes)), []);
  const world = { ...packed, lab: { ...packed.lab, id: lab.id, reached: {} } };

  rememberStart(lab, world);
  return world;
}
