import { findGroup, freeId, listGroups, writeGroup } from '../../../machine/accounts';
import { CommandError } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { number, tool } from './account-tool';

const GROUP_NAME = /^[a-zA-Z_][a-zA-Z0-9_.-]*\$?$/;

/** `groupadd`. */
export const groupadd = tool(
  optionList('-g, --gid=VALUE', '-r, --system', '-f, --force', 'nonunique: -o, --non-unique'),
  'Usage: groupadd [options] GROUP\n',
  async (process, options, name) => {
    const { machine } = process;
    if (!GROUP_NAME.test(name)) throw new CommandError(`'${name}' is not a valid group name`, 3);
    if (findGroup(machine, name)) {
      if (options.has('force')) return 0;
      throw new CommandError(`group '${name}' already exists`, 9);
    }
    const used = listGroups(machine).map((group) => group.gid);
    const text = options.value('gid');
    const gid = text ? number(text, 'group ID') : freeId(used, options.has('system'));
    if (text && used.includes(gid) && !options.has('nonunique'))
      throw new CommandError(`GID '${gid}' already exists`, 4);
    process.transact((world, draft) => writeGroup(draft, { name, gid, members: [] }, world.epoch + world.now));
    return 0;
  },
);
