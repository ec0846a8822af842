/** Saving a running domain to a file, and restoring it from there. */

import { removeIfTransient } from '../../../../machine/domain';
import { peekInode, readFile, writeFile } from '../../../../machine/files';
import { pause, resume } from '../../../../machine/power';
import type { Machine, MachineState } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { absolute } from '../../../system/coreutils/common';
import { createDomain, mustRun, onDomain, stopWithState, tryStart } from '../libvirt/domain';
import { definitionOf } from '../libvirt/domain-xml';
import { attempt, invalid, LibvirtError, notSimulated, onFiles } from '../libvirt/errors';
import type { Arguments } from './arguments';
import { type Command, type Commands, done, exclusive, ofDomain } from './command';
import { dump } from './xml';

const MAGIC = 'LibvirtQemudSave';
const TRANSFER_MS = 1800;

function applyState(world: World, name: string, args: Arguments): void {
  exclusive(args, 'running', 'paused');
  if (args.has('running')) resume(world, name);
  if (args.has('paused')) pause(world, name);
}

const save = ofDomain(async ({ name }, { process, libvirt, args }) => {
  const file = args.get('file');
  const path = absolute(process, file);
  await process.sleep(TRANSFER_MS);
  await attempt(`Failed to save domain '${name}' to ${file}`, () =>
    onDomain(libvirt, name, (site) => {
      const { world, host, guest } = site;
      mustRun(guest);
      applyState(world, name, args);
      const written = onFiles(`Failed to create file '${path}'`, () =>
        writeFile(host, path, MAGIC, { time: world.epoch + world.now, mode: 0o600 }),
      );
      written.savedDomain = stopWithState(site);
      removeIfTransient(world, name);
    }),
  );
  return done(`${args.has('verbose') ? 'Save: [100 %]' : ''}\nDomain '${name}' saved to ${file}`);
});

/** Throws LibvirtError. */
function readState(host: Machine, path: string): MachineState {
  onFiles(`Failed to open file '${path}'`, () => readFile(host, path));
  const inode = peekInode(host, path);
  const saved = inode?.kind === 'file' && inode.savedDomain;
  if (!saved) throw new LibvirtError('operation failed: image magic is incorrect');
  return saved;
}

const dumpFile: Command = ({ process, libvirt: { host }, args }) =>
  dump(definitionOf(host, readState(host, absolute(process, args.get('file')))), args);

const dumpManaged = ofDomain(({ saved }, { libvirt, args }) => {
  if (!saved) throw invalid('domain does not have managed save image');
  return dump(definitionOf(libvirt.host, saved), args);
});

const restore: Command = async ({ process, libvirt, args }) => {
  const file = args.get('file');
  const path = absolute(process, file);
  await process.sleep(TRANSFER_MS);
  await attempt(`Failed to restore domain from ${file}`, () => {
    const saved = readState(libvirt.host, path);
    if (!!saved.savedOs !== (libvirt.host.kind === 'guest')) throw notSimulated('moving a domain to or from the host');

    libvirt.transact((world, host) => {
      createDomain(world, host, definitionOf(host, saved), (site) => {
        site.guest.saved = saved;
        return tryStart(site, libvirt.isMock);
      });
      applyState(world, saved.name, args);
    });
  });
  return done(`Domain restored from ${file}`);
};

export const stateFileCommands: Commands = {
  'managedsave-dumpxml <domain> [--security-info] [--xpath <string>] [--wrap]  Show the definition in the state that managedsave keeps':
    dumpManaged,
  'save-image-dumpxml <file> [--security-info] [--xpath <string>] [--wrap]  Show the definition in a file that save wrote':
    dumpFile,
  'restore <file> [--bypass-cache] [--running] [--paused] [--reset-nvram]  Run a domain on from a file that save wrote':
    restore,
  'save <domain> <file> [--bypass-cache] [--running] [--paused] [--verbose]  Stop a domain and keep its memory in a file':
    save,
};
