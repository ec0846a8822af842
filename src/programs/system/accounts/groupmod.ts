import { findGroup, writeGroup } from '../../../machine/accounts';
import { CommandError } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { number, tool } from './account-tool';

/** `groupmod`. */
export const groupmod = tool(
  optionList('-g, --gid=VALUE', 'new: -n, --new-name=VALUE'),
  'Usage: groupmod [options] GROUP\n',
  async (process, options, name) => {
    const group = findGroup(process.machine, name);
    if (!group) throw new CommandError(`group '${name}' does not exist`, 6);
    const gidText = options.value('gid');
    const changed = {
      ...group,
      name: options.value('new') ?? name,
      gid: gidText ? number(gidText, 'group ID') : group.gid,
    };
    if (changed.name !== name && findGroup(process.machine, changed.name))
      throw new CommandError(`group '${changed.name}' already exists`, 9);
    process.transact((world, draft) => writeGroup(draft, changed, world.epoch + world.now, name));
    return 0;
  },
);
