import type { Pcs } from '../../context';
import { configText } from '../../resource/show';
import { command } from '../../router';
import { printLevels } from '../../stonith/stonith';
import type { CommandChanges } from '../changes';
import type { StonithProfile } from '../course/stonith';
import { withOptions } from './change';
import { hinted, hintedRefresh } from './hint';
import { deleteCommand } from './resource/delete';
import { ofOneKind, sharedCommands } from './resource/kind';
import * as levels from './stonith/levels';

export const stonith: StonithProfile = { levelLines: levels.levelLines, levelIndent: '  ' };

/** All levels follow the devices, even if only some devices were asked for. */
async function config(pcs: Pcs, args: string[]): Promise<void> {
  const format = pcs.options.outputFormat();
  const devices = await configText(pcs, args, true);
  const commands = format === 'cmd' ? levels.levelCommands(await pcs.cib()) : [];
  const text = [devices, ...commands].filter((part) => part !== '').join(';\n');
  if (text !== '') pcs.print(text);
  if (format === 'text') await printLevels(pcs);
  if (format !== 'json') return;
  pcs.warn(
    "Fencing levels are not included because this command could only export stonith configuration previously. This cannot be changed to avoid breaking existing tooling. To export fencing levels, run 'pcs stonith level config --output-format=json'",
  );
}

export const stonithCommands: CommandChanges = {
  ...sharedCommands('stonith'),
  'stonith config': command('--output-format -f', config),
  'stonith confirm': withOptions('--yes'),
  'stonith create': hinted('--after --before --group'),
  'stonith delete': deleteCommand(true),
  'stonith remove': deleteCommand(true),
  'stonith disable': (original) => hinted('')(ofOneKind('all', true, 'disable')(original)),
  'stonith level add': command('--force -f', levels.add),
  'stonith level clear': levels.keywordsOnly(0),
  'stonith level config': command('--output-format -f', levels.config),
  'stonith level delete': levels.keywordsOnly(1),
  'stonith level remove': levels.keywordsOnly(1),
  'stonith refresh': hintedRefresh,
  'stonith sbd device setup': withOptions('--yes'),
  'stonith sbd watchdog test': withOptions('--yes'),
  'stonith show': null,
};
