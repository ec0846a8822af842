import { lookup, pathFrom, readFileIfThere } from '../../../machine/files';
import { textInput } from '../../../shell/bound';
import type { Process, Program } from '../../../shell/process';
import { exitWith, failWith } from '../../kit/errors';
import { ownSyntax } from '../../kit/own-syntax';
import { parsePublic } from './keys';
import { APPEND_KEY } from './remote';

const SELF = '/usr/bin/ssh-copy-id';

const USAGE = `Usage: ${SELF} [-h|-?|-f|-n|-s] [-i [identity_file]] [-p port] [-F alternative ssh_config file] [[-o <ssh -o options>] ...] [user@]hostname
\t-f: install the key even if the account already has it
\t-n: only show which keys would be installed
\t-s: transfer the key with sftp
\t-h|-?: show this help
`;

interface Request {
  identity: string | null;
  force: boolean;
  dryRun: boolean;
  sshOptions: string[];
  target: string | null;
}

async function parse(process: Process, queue: string[]): Promise<Request | number> {
  const request: Request = { identity: null, force: false, dryRun: false, sshOptions: [], target: null };
  while (queue.length > 0) {
    const word = queue.shift() ?? '';
    if (word === '-f') request.force = true;
    else if (word === '-n') request.dryRun = true;
    else if (word === '-s') continue;
    else if (word === '-i') {
      // The file may be left out where the target follows.
      if (queue.length > 1 && !queue[0]?.startsWith('-')) request.identity = queue.shift() ?? null;
    } else if (word.startsWith('-i')) request.identity = word.slice(2);
    else if (word === '-p' || word === '-o' || word === '-F') request.sshOptions.push(word, queue.shift() ?? '');
    else if (/^-[poF]./.test(word)) request.sshOptions.push(word);
    else if (word.startsWith('-')) {
      await process.stderr.write(USAGE);
      return word === '-h' || word === '-?' ? 0 : 1;
    } else if (request.target === null) request.target = word;
    else {
      await process.stdout.write(`${SELF}: ERROR: Too many arguments.  Expecting a target hostname, got:\n\n`);
      await process.stderr.write(USAGE);
      return 1;
    }
  }
  if (request.target === null) {
    await process.stderr.write(USAGE);
    return 1;
  }
  return request;
}

/** The public key to install: the one named, else the newest `~/.ssh/id*.pub`. Null after an error message. */
async function chooseKey(process: Process, request: Request): Promise<string | null> {
  const { home } = process.credentials;
  if (request.identity !== null) {
    const typed = request.identity.endsWith('.pub') ? request.identity : `${request.identity}.pub`;
    const path = pathFrom(process.cwd, typed);
    if (readFileIfThere(process.machine, path) !== undefined) return path;
    await process.stdout.write(`\n${SELF}: ERROR: failed to open ID file '${typed}': No such file\n`);
    return null;
  }
  const directory = lookup(process.machine, `${home}/.ssh`);
  const entries = directory?.kind === 'directory' ? Object.entries(directory.entries) : [];
  const newest = entries
    .filter(([name]) => /^id.*\.pub$/.test(name) && !name.endsWith('-cert.pub'))
    .sort(([a, left], [b, right]) => right.mtime - left.mtime || (a < b ? -1 : 1))[0];
  if (newest) return `${home}/.ssh/${newest[0]}`;
  await process.stdout.write(`\n${SELF}: ERROR: No identities found\n`);
  return null;
}

/** Installs a public key on another machine. */
export const sshCopyId: Program = ownSyntax(
  {
    works: '-F -f -h -i -n -o -p',
    harmless: '-s',
  },
  async (process, words) => {
    const request = await parse(process, words);
    if (typeof request === 'number') return request;
    const target = request.target ?? '';
    const path = await chooseKey(process, request);
    if (path === null) return 1;
    const key = readFileIfThere(process.machine, path) ?? '';
    const note = (text: string) => process.stderr.write(`${SELF}: INFO: ${text}\n`);
    await note(`Source of key(s) to be installed: "${path}"`);
    if (!request.force) {
      await note('attempting to log in with the new key(s), to filter out any that are already installed');
      const verdict = await tryKey(process, request, target, path.replace(/\.pub$/, ''));
      if (verdict === 'installed') {
        await process.stderr.write(
          `\n${SELF}: WARNING: All keys were skipped because they already exist on the remote system.\n\t\t(if you think this is a mistake, you may want to use -f option)\n\n`,
        );
        return 0;
      }
      if (verdict !== 'refused') return failWith(process, `\n${SELF}: ERROR: ${verdict}\n`);
      await note('1 key(s) remain to be installed -- if you are prompted now it is to install the new keys');
    }
    if (request.dryRun)
      return exitWith(process, `=-=-=-=-=-=-=-=\nWould have added the following key(s):\n\n${key}=-=-=-=-=-=-=-=\n`);
    const status = await install(process, request, target, key);
    if (status !== 0) return 1;
    const options = request.sshOptions.map((word) => (/^-./.test(word) ? ` ${word}` : ` '${word}'`)).join('');
    await process.stdout.write(
      `\nNumber of key(s) added: 1\n\nNow try logging into the machine, with:   "ssh${options} '${target}'"\nand check to make sure that only the key(s) you wanted were added.\n\n`,
    );
    return 0;
  },
);

/** Whether the key is there already, is refused, or why nothing can be said. */
async function tryKey(process: Process, request: Request, target: string, identity: string): Promise<string> {
  const onlyThisKey = ['-oPasswordAuthentication=no', '-i', identity];
  const argv = ['ssh', ...onlyThisKey, ...request.sshOptions, target, 'true'];
  const result = await process.capture(argv, { stdin: textInput(process, '') });
  if (result.status === 0) return 'installed';
  const lines = result.stderr.split('\n').filter((line) => line !== '' && !line.startsWith('Warning: '));
  const last = lines.at(-1) ?? '';
  return last.includes('Permission denied (') ? 'refused' : last;
}

async function install(process: Process, request: Request, target: string, key: string): Promise<number> {
  if (!parsePublic(key)) return exitWith(process, `\n${SELF}: ERROR: failed to open ID file: not a public key\n`, 1);
  return process.run(['ssh', ...request.sshOptions, target, APPEND_KEY], {
    stdin: textInput(process, key.endsWith('\n') ? key : `${key}\n`),
  });
}
