/** `ssh` and `scp` read a password only from a terminal, so a script does their work on the other machine itself. */
import { changedFiles } from '../../../authoring/changed-files';
import { type Step, withInput } from '../../../authoring/script-text';
import { entryOf } from '../../../kernel/records';
import { baseName } from '../../../machine/files';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import type { World } from '../../../world/world';

/** One remote command, in which the local shell has nothing to expand or redirect. */
const SSH = /^ssh (?:([\w-]+)@)?([a-z][\w-]*)(?:\.[\w.-]+)? +(?:'([^']*)'|"([^"$`\\]*)"|([^'"$`\\;&|<>]+))$/;

const SCP = /^scp [^;&|]*$/;

/** Empty if the line is neither, or can't be rewritten. */
export function remoteSteps({ user, command }: Step, before: World, after: World): Step[] {
  if (SCP.test(command)) return copiedFiles(command, before, after);

  const [, login = user, machine = '', single, double, bare] = SSH.exec(command) ?? [];
  const remote = single ?? double ?? bare;
  return remote && entryOf(before.machines, machine) ? [{ machine, user: login, command: remote }] : [];
}

function copiedFiles(command: string, before: World, after: World): Step[] {
  return Object.entries(after.machines).flatMap(([machine, changed]) =>
    changedFiles(entryOf(before.machines, machine), changed)
      .filter(({ path }) => command.includes(baseName(path)))
      .map(({ path, after: text = '' }) => ({
        machine,
        user: 'root',
        command: withInput(`cat > ${quoteIfNeeded(path)}`, text),
      })),
  );
}
