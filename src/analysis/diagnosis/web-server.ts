import type { Primitive } from '../facts/primitives';
import { type Cause, on } from './cause';
import { experiment } from './experiment';
import { cannotStart, type Start } from './start';

/** The command by which a resource's server checks its own configuration. */
function checkOf({ type, parameters: { configfile } }: Primitive): string | undefined {
  const server = type.replace(/\.service$/, '');
  if (server === 'nginx') return configfile ? `nginx -t -c '${configfile}'` : 'nginx -t';
  if (server !== 'httpd' && server !== 'apache') return undefined;
  return configfile ? `httpd -t -f '${configfile}'` : 'httpd -t';
}

/** A web server rejects its configuration on a machine. */
export async function webServerCauses(start: Start): Promise<Cause[]> {
  const { world, primitive, machine } = start;
  const check = checkOf(primitive);
  const result = check === undefined ? null : await experiment(world, on(machine, check));
  // Other complaints, such as a missing document root, may only be about a file system that isn't mounted yet.
  const said = /(Syntax error on line|\[emerg\]) .*(\n.*)?/
    .exec(result?.stderr ?? '')?.[0]
    .replace('\n', ' ')
    .trim();
  if (check === undefined || !said || /directory|No such file|does not exist|is empty/.test(said)) return [];
  const why = { ko: `서버가 설정을 거부합니다: ${said}`, en: `The server rejects its configuration: ${said}` };
  const subject = `${primitive.id}:${/ (\/[^\s:]+):/.exec(said)?.[1] ?? ''}`;
  return [{ ...cannotStart('server-config', start, why), subject, look: on(machine, check) }];
}
