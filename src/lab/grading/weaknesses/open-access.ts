/** Ways in which any user of a machine, or whoever breaks into one of its servers, can become root. */
import { weakMemoize } from '../../../kernel/memoize';
import { findShadow, listUsers } from '../../../machine/accounts';
import { peekInode } from '../../../machine/files';
import { knownPackage } from '../../../machine/packages/install';
import { publicCopiesOf } from '../../../machine/public-files';
import type { Translated } from '../../../text/translated';
import type { Directory, Inode, RegularFile } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { riskyGrants } from './sudo-grants';
import type { Weakness } from './weakness';

const OTHERS_READ = 0o004;
const OTHERS_WRITE = 0o002;
const OTHERS_ENTER = 0o001;
const GROUP_ENTERS = 0o010;
const STICKY = 0o1000;
const SETUID = 0o4000;

/** Root obeys what is in these. A script elsewhere is only a caution. */
const TRUSTED_FOLDERS = ['/etc', '/root', '/var/spool/cron', '/usr/lib/systemd'];
const PASSWORD_FILES = ['/etc/shadow', '/etc/shadow-'];

interface Opening {
  readonly key: string;
  readonly text: Translated;
  readonly advice: Translated;
  readonly command?: string;
}

const run = (command: string) => ({
  command,
  advice: { ko: `\`${command}\` 명령을 실행합니다.`, en: `Run \`${command}\`.` },
});

const SUDO_ADVICE = {
  ko: 'root 권한으로 이어질 수 있으므로 `/etc/sudoers`나 `/etc/sudoers.d`에서 그 규칙을 지웁니다. `crm_mon`처럼 조회만 하는 명령은 허용해도 됩니다.',
  en: "That can lead to root's rights, so delete the rule in `/etc/sudoers` or `/etc/sudoers.d`. A command that only looks, such as `crm_mon`, may stay.",
};

const sudoOpenings = (machine: Machine): Opening[] =>
  riskyGrants(machine).map(({ account, command }) => {
    const who = account
      ? { ko: `서비스 계정인 ${account} 계정이`, en: `the service account ${account}` }
      : { ko: '모든 사용자가', en: 'every user' };
    const what =
      command === 'ALL'
        ? { ko: '어떤 명령이든', en: 'any command' }
        : { ko: `\`${command}\` 명령을`, en: `\`${command}\`` };

    return {
      key: account ? `sudo ${account} ${command}` : `sudo ${command}`,
      text: {
        ko: `${machine.name}에서는 ${who.ko} sudo로 ${what.ko} 실행할 수 있습니다.`,
        en: `On ${machine.name}, sudo lets ${who.en} run ${what.en}.`,
      },
      advice: SUDO_ADVICE,
    };
  });

const accountOpenings = (machine: Machine): Opening[] =>
  listUsers(machine).flatMap(({ name, uid }) => {
    if (uid === 0 && name !== 'root') {
      const ko = `${machine.name}의 ${name} 계정은 UID가 0이므로 root와 같습니다.`;
      const en = `${name} on ${machine.name} has the UID 0, and so is a second root.`;
      const advice = { ko: '그 계정을 지우거나 다른 UID를 줍니다.', en: 'Delete the account, or give it another UID.' };
      return { key: `uid ${name}`, advice, text: { ko, en } };
    }
    if (findShadow(machine, name)?.hash !== '') return [];

    const ko = `${machine.name}의 ${name} 계정은 암호 없이 로그인할 수 있습니다.`;
    const en = `${name} on ${machine.name} can log in without a password.`;
    const advice = { ko: `\`passwd ${name}\` 명령으로 암호를 정합니다.`, en: `Set one with \`passwd ${name}\`.` };
    return { key: `password ${name}`, advice, text: { ko, en } };
  });

/** Relative paths. Cached for each folder, because a command leaves nearly all of them as they were. */
const writableBelow = weakMemoize((folder: Directory): string[] =>
  Object.entries(folder.entries).flatMap(([name, inode]) => writableAt(inode).map((path) => `/${name}${path}`)),
);

function writableAt(inode: Inode | undefined): string[] {
  if (inode?.kind === 'file') return inode.link === undefined && inode.mode & OTHERS_WRITE ? [''] : [];
  if (inode?.kind !== 'directory' || !(inode.mode & OTHERS_ENTER)) return [];

  return inode.mode & OTHERS_WRITE && !(inode.mode & STICKY) ? [''] : writableBelow(inode);
}

/** Whether a program can be run, or a folder entered, by an account other than root. */
const admitsOthers = ({ mode, uid, gid }: Inode) =>
  uid !== 0 || (mode & OTHERS_ENTER) !== 0 || (gid !== 0 && (mode & GROUP_ENTERS) !== 0);

/** Linux ignores the bit on scripts. */
const setuidBelow = weakMemoize((folder: Directory): [path: string, file: RegularFile][] =>
  Object.entries(folder.entries).flatMap(([name, inode]): [string, RegularFile][] => {
    if (!admitsOthers(inode)) return [];
    if (inode.kind === 'directory') return setuidBelow(inode).map(([path, file]) => [`/${name}${path}`, file]);

    return inode.kind === 'file' && inode.program && inode.uid === 0 && inode.mode & SETUID
      ? [[`/${name}`, inode]]
      : [];
  }),
);

/** Those that no package has made so. */
function setuidPrograms(machine: Machine): string[] {
  const isPackaged = (path: string, { program }: RegularFile) =>
    Object.keys(machine.packages).some((name) =>
      knownPackage(machine, name)?.files?.some(
        (file) => file.path === path && file.program === program && (file.mode ?? 0) & SETUID,
      ),
    );

  const top = peekInode(machine, '/') as Directory;
  return setuidBelow(top).flatMap(([path, file]) => (isPackaged(path, file) ? [] : path));
}

function modeOpenings(machine: Machine): Opening[] {
  const { name } = machine;
  const writable = TRUSTED_FOLDERS.flatMap((top) => writableAt(peekInode(machine, top)).map((path) => top + path));
  const readable = [
    ...new Set([
      ...PASSWORD_FILES.filter((path) => (peekInode(machine, path)?.mode ?? 0) & OTHERS_READ),
      ...PASSWORD_FILES.flatMap((path) => publicCopiesOf(machine, path)),
    ]),
  ];

  return [
    ...writable.map((path) => ({
      key: `write ${path}`,
      text: {
        ko: `${name}에서는 모든 사용자가 ${path} 경로의 내용을 바꿀 수 있습니다.`,
        en: `On ${name}, every user can change ${path}.`,
      },
      ...run(`chmod -R o-w ${path}`),
    })),
    ...readable.map((path) => ({
      key: `read ${path}`,
      text: {
        ko: `${name}에서는 모든 사용자가 ${path} 파일의 암호 해시를 읽을 수 있습니다.`,
        en: `On ${name}, every user can read the password hashes in ${path}.`,
      },
      ...run(`chmod o-r ${path}`),
    })),
    ...setuidPrograms(machine).map((path) => ({
      key: `setuid ${path}`,
      text: {
        ko: `${name}에서는 누가 실행하든 ${path} 프로그램이 root 권한으로 동작합니다.`,
        en: `On ${name}, ${path} runs as root, whoever starts it.`,
      },
      ...run(`chmod u-s ${path}`),
    })),
  ];
}

export const openAccess = ({ machines }: World): Weakness[] =>
  Object.values(machines).flatMap((machine) =>
    [...sudoOpenings(machine), ...accountOpenings(machine), ...modeOpenings(machine)].map(
      ({ command, ...opening }): Weakness => ({
        ...opening,
        id: 'open-access',
        machines: [machine.name],
        commands: command ? [{ machine: machine.name, text: command }] : [],
      }),
    ),
  );
