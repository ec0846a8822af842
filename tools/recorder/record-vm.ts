// `npm run record:vm`: plays scenarios one after the other in one virtual machine.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from './command-line';
import { keep } from './files';
import { runJob } from './job';
import { readGuestScenario } from './vm/read';

await runCommand('npm run record:vm -- FOLDER FILE.scn…', async ([folder = '', ...paths], tools) => {
  if (tools !== 'course') throw new Error("The virtual machine has only the course's tools.");
  if (paths.length === 0 || folder.endsWith('.scn'))
    throw new Error('Name a folder for the recordings, and then the scenarios.');

  const instructions = paths.flatMap((path) => readGuestScenario(path, readFileSync(path, 'utf8')));
  if (!instructions.some(({ kind }) => kind === 'output')) throw new Error('No line "> NAME" names a recording.');

  for (const [file, content] of await runJob({ kind: 'guest scenario', instructions }, 'agents'))
    console.log(`Wrote ${keep(join(folder, file), content)}`);
});
