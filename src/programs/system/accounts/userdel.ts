import { findGroup, findUser, removeGroup, removeUser } from '../../../machine/accounts';
import { lookup, removeDirectory, removeFileIfThere } from '../../../machine/files';
import { CommandError } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { tool } from './account-tool';

/** `userdel`. */
export const userdel = tool(
  optionList('-r, --remove', '-f, --force'),
  'Usage: userdel [options] LOGIN\n',
  async (process, options, name) => {
    const { machine } = process;
    const user = findUser(machine, name);
    if (!user) throw new CommandError(`user '${name}' does not exist`, 6);
    const busy = Object.values(machine.processes).find((record) => record.uid === user.uid);
    if (busy && !options.has('force'))
      throw new CommandError(`user ${name} is currently used by process ${busy.pid}`, 8);
    const group = findGroup(machine, name);
    if (options.has('remove')) {
      const spool = `${findUser(machine, 'mail')?.home ?? '/var/mail'}/${name}`;
      if (!lookup(machine, spool)) await process.stderr.write(`userdel: ${name} mail spool (${spool}) not found\n`);
      if (!lookup(machine, user.home))
        await process.stderr.write(`userdel: ${name} home directory (${user.home}) not found\n`);
    }
    process.transact((world, draft) => {
      const time = world.epoch + world.now;
      removeUser(draft, name, time);
      if (group && group.gid === user.gid && group.members.every((member) => member === name))
        removeGroup(draft, name, time);
      if (!options.has('remove')) return;
      if (lookup(draft, user.home)?.kind === 'directory') removeDirectory(draft, user.home, { time, recursive: true });
      removeFileIfThere(draft, `/var/spool/mail/${name}`, time);
    });
    return 0;
  },
);
