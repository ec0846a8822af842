import { loadAgentFacts } from '../../../agents/metadata';
import { AgentSource } from '../../../agents/source';
import type { Program } from '../../../shell/process';
import { installedAgents } from '../agents/installed';
import { installation } from './installation';
import { pcsProgram } from './main';

/** pcs with the facts of the agents of the machine that it is typed on. */
export async function loadPcs(): Promise<Program> {
  const known = new AgentSource(await loadAgentFacts());
  return async (process) => pcsProgram({ ...installation, agents: await installedAgents(process, known) })(process);
}
