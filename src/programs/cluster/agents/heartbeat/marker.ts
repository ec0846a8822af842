import { exists, removeFileIfThere, writeFile } from '../../../../machine/files';
import type { AgentProcess } from '../scripted';

export const instanceOf = ({ process }: AgentProcess) => process.env.OCF_RESOURCE_INSTANCE ?? 'default';

/** The file by which an agent with nothing else to look at remembers that it was started. */
export function marker(run: AgentProcess, agent: string) {
  const { process } = run;
  const path = `/run/resource-agents/${agent}-${instanceOf(run)}`;
  return {
    isSet: exists(process.machine, path),
    set: (started: boolean) =>
      process.transact((world, machine) => {
        const time = world.epoch + world.now;
        if (started) writeFile(machine, path, '', { time, makeParents: true });
        else removeFileIfThere(machine, path, time);
      }),
  };
}
