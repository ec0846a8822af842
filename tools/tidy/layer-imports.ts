import { mayImport, roomOf } from './layers';
import type { Rule } from './source';

/** `quorate conformance` and `quorate run` load the replay harness and its worlds on demand. */
const CONFORMANCE = 'test/conformance';

/** A room imports only from rooms before it, and from outside src/ only content. */
export const borders: Rule = (source) => {
  const room = roomOf(source.path);
  if (room === undefined) return [];
  return source.imports().flatMap(({ path, name }) => {
    if (path.startsWith('content/') || path === 'package.json' || (room === 'cli' && path.startsWith(CONFORMANCE)))
      return [];
    const other = roomOf(path);
    if (other === undefined) return [source.finding(name, `${room}/ imports ${path}, which isn't in src/`)];
    if (mayImport(room, other)) return [];
    return [
      source.finding(name, `${room}/ imports from ${other}/: only rooms before it in tools/tidy/rooms.ts may be`),
    ];
  });
};
