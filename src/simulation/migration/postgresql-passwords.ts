/** Before 0.12.1, PostgreSQL stored every password as an MD5 hash, even where the real one uses SCRAM and a rule demands it. */
import { recover } from '../../kernel/expected-errors';
import { entryOf } from '../../kernel/records';
import { md5 } from '../../machine/md5';
import { defaultEncryption, encryptionOf, SCRAM, scramSecretOf } from '../../servers/postgresql/passwords';
import type { Directory } from '../../world/file';
import type { World } from '../../world/world';
import { changeText, mapObjects } from './systems';

function textOf({ entries }: Directory, name: string): string {
  const file = entryOf(entries, name);
  return file?.kind === 'file' ? file.content : '';
}

function encryptionIn(data: Directory): string {
  const settings = `${textOf(data, 'postgresql.conf')}\n${textOf(data, 'postgresql.auto.conf')}`;
  const chosen = [...settings.matchAll(/^\s*password_encryption[\s=']+([\w-]+)/gm)].at(-1)?.[1];
  return chosen ?? defaultEncryption(Number(textOf(data, 'PG_VERSION')));
}

/** A table's file has three lines: a checksum, its definition and its rows. A role's row begins with its name. */
function withScramSecrets(file: string): string {
  const [sum, definition, rows = ''] = file.split('\n');
  if (sum !== md5(`${definition}\n${rows}\n`)) return file;

  const roles = recover(SyntaxError, undefined, () => JSON.parse(rows) as unknown[][]);
  const converted = roles?.map(([role, ...cells]) => [
    role,
    ...cells.map((cell) => (encryptionOf(`${cell}`) === 'md5' ? scramSecretOf(`${cell}`.slice(3), `${role}`) : cell)),
  ]);
  const body = `${definition}\n${converted ? JSON.stringify(converted) : rows}\n`;
  return `${md5(body)}\n${body}`;
}

function inDataDirectory(object: Record<string, unknown>): object {
  const data = object as unknown as Directory;
  if (data.kind !== 'directory' || !data.entries?.PG_VERSION || encryptionIn(data) !== SCRAM) return object;

  return changeText(data, 'global/pg_authid.rel', withScramSecrets);
}

export const convertPasswords = (world: World): World => mapObjects(world, inDataDirectory);
