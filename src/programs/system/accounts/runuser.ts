import { accountCredentials, findAccount } from '../../../shell/login';
import type { Program } from '../../../shell/process';
import { failWith } from '../../kit/errors';
import { ownSyntax } from '../../kit/own-syntax';
import { findCommand, reportMissing } from '../shell/run';

/** runuser: what root runs as somebody else, without a password: a command (`-u`), or a shell as with su. */
export const runuser: Program = ownSyntax(
  {
    works: '-u --user',
  },
  async (process, words) => {
    const fail = (message: string) => failWith(process, `runuser: ${message}`);
    if (process.credentials.uid !== 0) return fail('may not be used by non-root users');
    const [, attached] = /^(?:-u|--user=)(.+)$/.exec(words[0] ?? '') ?? [];
    if (attached === undefined && words[0] !== '-u' && words[0] !== '--user') return process.run(['su', ...words]);
    const user = attached ?? words[1];
    const command = words.slice(attached === undefined ? 2 : 1);
    if (command[0] === '--') command.shift();
    const account = user === undefined ? undefined : findAccount(process.machine, user);
    if (!account)
      return fail(`user ${user ?? ''} does not exist or the user entry does not contain all the required fields`);
    if (command.length === 0) return fail('no command was specified');
    const found = findCommand(process, command[0] as string);
    if (found.kind !== 'program' && found.kind !== 'script') {
      await reportMissing(process, command[0] as string, `failed to execute ${command[0]}: No such file or directory`);
      return 127;
    }
    const child = await process.spawn(command, { credentials: accountCredentials(process.machine, account) });
    let isTerminated = false;
    process.onSignal('TERM', () => {
      isTerminated = true;
      child.signal('TERM');
    });
    const status = await child.wait();
    if (isTerminated) await process.stderr.write('\nSession terminated, killing shell... ...killed.\n');
    return status;
  },
);
