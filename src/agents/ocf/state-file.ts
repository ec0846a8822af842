import { recover } from '../../kernel/expected-errors';
import {
  FileError,
  lookup,
  makeDirectory,
  parentPath,
  readFileIfThere,
  removeFileIfThere,
  writeFile,
} from '../../machine/files';
import { type AgentCall, DAEMON_UMASK } from '../../pacemaker/executor/agent';

/** The folders that agents can count on. Any other is the administrator's to create. */
const OWN_FOLDER = /^(\/var)?\/run(\/resource-agents|\/stand-ins)?$/;

/** Unix time in ms. */
export function unixNow(call: AgentCall): number {
  return call.world.epoch + call.world.now;
}

/** Writes an agent's file; false where the file system refuses. */
export function writeState(call: AgentCall, path: string, content: string): boolean {
  // Who runs an agent by hand does so under the mask of a login.
  const options = { time: unixNow(call), umask: call.log ? 0o022 : DAEMON_UMASK };
  return recover(FileError, false, () => {
    const folder = parentPath(path);
    if (OWN_FOLDER.test(folder) && !lookup(call.machine, folder))
      makeDirectory(call.machine, folder, { ...options, parents: true });
    writeFile(call.machine, path, content, options);
    return true;
  });
}

const isDirectory = (call: AgentCall, path: string) => lookup(call.machine, path)?.kind === 'directory';

/** As `touch` does, it also succeeds on a directory. */
export function touchState(call: AgentCall, path: string): boolean {
  return isDirectory(call, path) || writeState(call, path, '');
}

export function readState(call: AgentCall, path: string): string | undefined {
  return readFileIfThere(call.machine, path);
}

export function removeState(call: AgentCall, path: string): void {
  if (!isDirectory(call, path)) removeFileIfThere(call.machine, path, unixNow(call));
}
