/** Ways in which any user of a machine, or whoever breaks into one of its servers, can become root. */
import { weakMemoize } from '../../../kernel/memoize';
import { credentialsFor, findShadow, listUsers } from '../../../machine/accounts';
import { peekInode } from '../../../machine/files';
import { permittingRule, rulesFor } from '../../../programs/system/accounts/sudoers';
import type { Translated } from '../../../text/translated';
import type { Directory, Inode } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Weakness } from './weakness';

const OTHERS_READ = 0o004;
const OTHERS_WRITE = 0o002;
const OTHERS_ENTER = 0o001;
const STICKY = 0o1000;
const SETUID = 0o4000;

const FIRST_PERSON_UID = 1000;
/** Stands for every user, because no rule names it. */
const ANYBODY = { user: 'any user', groups: [] };

/** Root obeys what is in these. A script elsewhere is only a caution. */
const TRUSTED_FOLDERS = ['/etc', '/root', '/var/spool/cron', '/usr/lib/systemd'];
const PASSWORD_FILES = ['/etc/shadow', '/etc/shadow-'];
/** Each runs any command or writes any file. */
const ALMIGHTY = ['bash', 'env', 'find', 'vi', 'vim', 'nano', 'python3', 'cp', 'mv', 'tee', 'chmod', 'sed', 'dd'];
/** `su` and `passwd` are setuid anyway, but ask root for no password. */
const ALMIGHTY_UNDER_SUDO = [...ALMIGHTY, 'sh', 'su', 'passwd'];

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

function sudoOpenings(machine: Machine): Opening[] {
  const isAlmighty = (credentials: Parameters<typeof rulesFor>[0]['credentials']) => {
    const rules = rulesFor({ machine, credentials });
    return (
      rules.length > 0 &&
      ALMIGHTY_UNDER_SUDO.some((name) => permittingRule(machine, rules, [`/usr/bin/${name}`], 'root'))
    );
  };
  const advice = {
    ko: '`/etc/sudoers`와 `/etc/sudoers.d`의 규칙을 지우거나, 필요한 사용자와 명령만 허용합니다.',
    en: 'Delete the rule in `/etc/sudoers` or `/etc/sudoers.d`, or allow only the user and command that need it.',
  };

  if (isAlmighty(ANYBODY)) {
    const ko = `${machine.name}에서는 모든 사용자가 sudo로 root가 될 수 있습니다.`;
    return [{ key: 'sudo', advice, text: { ko, en: `On ${machine.name}, sudo lets every user become root.` } }];
  }

  return listUsers(machine).flatMap(({ name, uid }) => {
    const credentials = uid > 0 && uid < FIRST_PERSON_UID && credentialsFor(machine, name);
    if (!credentials || !isAlmighty(credentials)) return [];

    const ko = `${machine.name}에서는 서비스 계정인 ${name} 계정이 sudo로 root가 될 수 있습니다.`;
    const en = `On ${machine.name}, sudo lets the service account ${name} become root.`;
    return { key: `sudo ${name}`, advice, text: { ko, en } };
  });
}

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

function modeOpenings(machine: Machine): Opening[] {
  const { name } = machine;
  const withBit = (bit: number, paths: string[]) => paths.filter((path) => (peekInode(machine, path)?.mode ?? 0) & bit);

  const writable = TRUSTED_FOLDERS.flatMap((top) => writableAt(peekInode(machine, top)).map((path) => top + path));
  const programs = ALMIGHTY.map((program) => `/usr/bin/${program}`);

  return [
    ...writable.map((path) => ({
      key: `write ${path}`,
      text: {
        ko: `${name}에서는 모든 사용자가 ${path} 경로의 내용을 바꿀 수 있습니다.`,
        en: `On ${name}, every user can change ${path}.`,
      },
      ...run(`chmod -R o-w ${path}`),
    })),
    ...withBit(OTHERS_READ, PASSWORD_FILES).map((path) => ({
      key: `read ${path}`,
      text: {
        ko: `${name}에서는 모든 사용자가 ${path} 파일의 암호 해시를 읽을 수 있습니다.`,
        en: `On ${name}, every user can read the password hashes in ${path}.`,
      },
      ...run(`chmod o-r ${path}`),
    })),
    ...withBit(SETUID, programs).map((path) => ({
      key: `setuid ${path}`,
      text: {
        ko: `${name}에서는 누가 실행하든 ${path} 프로그램이 root 권한으로 동작합니다.`,
        en: `On ${name}, ${path} runs as root for every user.`,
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
