import { findGroup, findUser, writeGroup } from '../../../machine/accounts';
import type { Program } from '../../../shell/process';
import { optionList } from '../../kit/options';
import { parseCommandLine } from '../../kit/program';

/** `gpasswd -a|-d USER GROUP`, `-M USER,... GROUP`. */
export const gpasswd: Program = async (process) => {
  const options = await parseCommandLine(process, {
    options: optionList('-a, --add=VALUE', '-d, --delete=VALUE', '-M, --members=VALUE'),
    usage: 'Usage: gpasswd [option] GROUP\n',
    status: 2,
  });
  if (typeof options === 'number') return options;
  const name = options.operands[0] ?? '';
  const group = findGroup(process.machine, name);
  if (!group) {
    await process.stderr.write(`gpasswd: group '${name}' does not exist in /etc/group\n`);
    return 3;
  }
  if (process.credentials.uid !== 0) {
    await process.stderr.write('gpasswd: Permission denied.\n');
    return 1;
  }
  const adding = options.value('add');
  const removing = options.value('delete');
  const user = adding ?? removing ?? '';
  if (adding !== undefined && !findUser(process.machine, user)) {
    await process.stderr.write(`gpasswd: user '${user}' does not exist\n`);
    return 3;
  }
  let members = group.members;
  if (adding !== undefined) {
    await process.stdout.write(`Adding user ${user} to group ${name}\n`);
    if (!members.includes(user)) members = [...members, user];
  } else if (removing !== undefined) {
    await process.stdout.write(`Removing user ${user} from group ${name}\n`);
    if (!members.includes(user)) {
      await process.stderr.write(`gpasswd: user '${user}' is not a member of '${name}'\n`);
      return 3;
    }
    members = members.filter((member) => member !== user);
  } else if (options.value('members') !== undefined)
    members = (options.value('members') ?? '').split(',').filter((member) => member !== '');
  process.transact((world, draft) => writeGroup(draft, { ...group, members }, world.epoch + world.now));
  return 0;
};
