import { exists, parentPath, readFileIfThere, writeFile } from '../../../../machine/files';
import { strftimeExtended } from '../../../../machine/strftime';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';

const PATH = '/var/log/pcsd/pcsd.log';
/** No simulated logrotate comes by. */
const LINES_MAX = 200;

/** pcsd's own log. It tells of the daemon's starts and of logins, but not of each request. */
export function pcsdLog(world: World, machine: Machine, level: 'INFO' | 'ERROR', ...messages: string[]): void {
  if (world.discardsLogs || !exists(machine, parentPath(PATH))) return;
  const time = world.epoch + world.now;
  const head = `${level[0]}, [${strftimeExtended('%FT%T.%3N', time)} #00000] ${level.padStart(8)} -- : `;
  const lines = [...(readFileIfThere(machine, PATH)?.match(/.+/g) ?? []), ...messages.map((message) => head + message)];
  writeFile(machine, PATH, `${lines.slice(-LINES_MAX).join('\n')}\n`, { time });
}
