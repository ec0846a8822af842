import type { Process } from '../../../shell/process';
import { attempt } from '../../kit/errors';

/** One module that fails doesn't keep the next from being tried. */
export async function forEach(
  process: Process,
  names: readonly string[],
  act: (name: string) => void,
): Promise<number> {
  let status = 0;
  for (const name of names) status |= await attempt(process, async () => act(name.replaceAll('-', '_')));
  return status;
}
