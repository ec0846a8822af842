/** Questions about objects that can't be created here, so that a host never has any. */
import { LibvirtError } from '../libvirt/errors';
import { type Command, type Commands, listing, ofDomain } from './command';

const emptyList =
  (...headings: readonly string[]): Command =>
  (call) =>
    listing(call, headings, []);

const noCheckpoint = ofDomain((_guest, { args }) => {
  throw new LibvirtError(
    `Domain checkpoint not found: no domain checkpoint with matching name '${args.get('checkpointname')}'`,
  );
});

const noBackup = ofDomain(() => {
  throw new LibvirtError('Domain backup job id not found: no domain backup job present');
});

export const checkpointCommands: Commands = {
  "backup-dumpxml <domain>  Show a domain's running backup": noBackup,
  'checkpoint-info <domain> <checkpointname>  Describe a checkpoint': noCheckpoint,
  'checkpoint-list <domain>  Show the checkpoints of a domain': ofDomain((_guest, call) =>
    listing(call, ['Name', 'Creation Time'], []),
  ),
};

export const filterCommands: Commands = {
  'nwfilter-binding-list  Show the interfaces that have a network filter': emptyList('Port Dev', 'Filter'),
};

export const secretCommands: Commands = {
  'secret-list  Show the secrets': emptyList('UUID', 'Usage'),
};
