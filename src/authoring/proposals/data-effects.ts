/** Data that must follow its service. It is looked for wherever that runs, so the judge looks again after each takeover. */
import { quoteIfNeeded } from '../../shell/bash/quote';
import { captures, unique } from '../patterns';
import { type Context, celCall, celText, type Effects, heldBy, shownBy } from './effect';
import { type Named, nameOf, primitivesOf } from './selectors';

const DATABASE = /\b(?:create database (?:if not exists )?\W?|createdb |mysqladmin create )(\w+)/gi;
const WRITTEN = /(?:> ?|\b(?:tee(?: -a)?|touch) )(\/[\w./-]+)/g;
const MOUNT_POINT = /\bmount .*\/dev\/\S+ +(\/\S*\w)/g;

export const databasesIn = (typed: string): string[] => unique(captures(typed, DATABASE));

/** The commands that may show a database. `server` is the name of an agent or a package. */
export function databaseLooks(server: string, name: string, datadir = '/var/lib/mysql'): string[] {
  if (/^(pgsql|postgresql)/.test(server)) return [`su - postgres -c "psql -d ${name} -c 'SELECT 1'"`];
  if (!/^(mysql|mariadb)/.test(server)) return [];

  // Where root needs a password, the database's directory shows it.
  return [`mysql -e 'USE ${name}'`, `test -d ${quoteIfNeeded(`${datadir}/${name}`)}`];
}

function* databases({ primitive: { type, parameters }, selector }: Named, { typed }: Context): Effects {
  for (const name of databasesIn(typed)) {
    for (const look of databaseLooks(type, name, parameters.datadir))
      yield shownBy('purpose', `database ${name}`, `runs(${selector})`, look, () => ({
        ko: `어느 노드가 서비스하든 ${name} 데이터베이스가 있습니다.`,
        en: `The database ${name} is there, whichever node serves it.`,
      }));
  }
}

function* files({ primitive: { directory }, selector }: Named, { typed }: Context): Effects {
  if (!directory) return;

  // The disk may have been filled while it was mounted elsewhere.
  const tops = [directory, ...captures(typed, MOUNT_POINT)];
  const paths = captures(typed, WRITTEN).flatMap((path) =>
    tops.flatMap((top) => (path.startsWith(`${top}/`) ? directory + path.slice(top.length) : [])),
  );
  for (const path of unique(paths))
    yield shownBy('purpose', `shared ${path}`, `runs(${selector})`, `test -f ${quoteIfNeeded(path)}`, () => ({
      ko: `${path} 파일이 공유 스토리지에 있습니다.`,
      en: `${path} is on the shared storage.`,
    }));
}

/** Clients lose their locks in a takeover unless the server's records move too. Any directory on the shared disk will do. */
function* nfsState({ primitive: { parameters }, selector, label }: Named, { world }: Context): Effects {
  for (const { directory } of primitivesOf(world)) {
    if (!directory || !parameters.nfs_shared_infodir?.startsWith(`${directory}/`)) continue;

    const holds = `${celCall('parameter', selector, 'nfs_shared_infodir')}.startsWith(${celText(`${directory}/`)})`;
    const effect = heldBy('purpose', 'nfs state', label, holds, () => ({
      ko: `NFS 서버가 상태 정보를 공유 스토리지의 ${directory} 아래에 저장합니다.`,
      en: `The NFS server keeps its state on the shared storage, below ${directory}.`,
    }));
    const otherwise = {
      ko: `NFS 서버의 nfs_shared_infodir 값이 ${directory} 아래의 디렉터리가 아닙니다.`,
      en: `The NFS server has no nfs_shared_infodir below ${directory}.`,
    };
    yield { ...effect, seen: { holds, otherwise } };
  }
}

export function* dataEffects(context: Context): Effects {
  for (const primitive of primitivesOf(context.world)) {
    const resource = nameOf(primitive, context);
    for (const effect of [...databases(resource, context), ...files(resource, context), ...nfsState(resource, context)])
      yield { ...effect, mustLast: true };
  }
}
