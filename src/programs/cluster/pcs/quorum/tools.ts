/** How pcs runs the tools of the quorum device, and how it fails with them. */
import { exists } from '../../../../machine/files';
import { LibraryError } from '../errors';
import { error } from '../reports';
import type { RemoteHost } from '../rpc/client';

/** Ends the command with an error. */
export function fail(message: string): never {
  throw new LibraryError([error(message)]);
}

/** Runs a tool as pcs does, which fails in words of its own when it isn't installed. */
export async function runTool(host: RemoteHost, argv: readonly string[]) {
  if (!exists(host.machine, argv[0] as string))
    fail(`unable to run command ${argv.join(' ')}: No such file or directory`);
  return host.capture(argv);
}

/** What a failed tool printed, errors first. */
export const said = ({ stdout, stderr }: { stdout: string; stderr: string }) =>
  [stderr, stdout]
    .flatMap((text) => text.split('\n'))
    .filter((line) => line.trim() !== '')
    .join('\n');
