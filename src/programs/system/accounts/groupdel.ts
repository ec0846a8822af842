import { findGroup, listUsers, removeGroup } from '../../../machine/accounts';
import { CommandError } from '../../kit/errors';
import { optionList, unsimulated } from '../../kit/options';
import { tool } from './account-tool';

/** `groupdel`. */
export const groupdel = tool(
  optionList(unsimulated('-f, --force')),
  'Usage: groupdel [options] GROUP\n',
  async (process, _, name) => {
    const group = findGroup(process.machine, name);
    if (!group) throw new CommandError(`group '${name}' does not exist`, 6);
    const owner = listUsers(process.machine).find((user) => user.gid === group.gid);
    if (owner) throw new CommandError(`cannot remove the primary group of user '${owner.name}'`, 8);
    process.transact((world, draft) => removeGroup(draft, name, world.epoch + world.now));
    return 0;
  },
);
